package dev.openfeature.sdk;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.openfeature.sdk.exceptions.GeneralError;
import dev.openfeature.sdk.exceptions.OpenFeatureError;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Each operation uses a new API instance. A missing lifecycle call or event causes a timeout. */
class ProviderLifecycleTest {
    @SimTest(strict = true)
    void providers_are_initialized_once_and_shut_down_when_replaced(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random(id.hashCode());
                    OpenFeatureAPI api = new OpenFeatureAPI() {};
                    Provider shared = new Provider(random), first = new Provider(random), second = new Provider(random);
                    try {
                        Client client = api.getClient("a");
                        CompletableFuture<EventDetails> event = new CompletableFuture<>();
                        concurrently(
                                () -> register(api, "a", shared, random),
                                () -> register(api, "b", shared, random),
                                () -> client.on(
                                        shared.fails ? ProviderEvent.PROVIDER_ERROR : ProviderEvent.PROVIDER_READY,
                                        event::complete));
                        event.get(5, SECONDS);
                        assertThat(client.getProviderState())
                                .as("state after the event")
                                .isEqualTo(shared.fails ? ProviderState.ERROR : ProviderState.READY);
                        concurrently(
                                () -> register(api, "a", first, random),
                                () -> register(api, "a", second, random),
                                () -> client.getBooleanValue("flag", false));
                        assertThat(api.getProvider("a"))
                                .as("provider after the replacement")
                                .isIn(first, second);
                        Provider active = (Provider) api.getProvider("a");
                        (active == first ? second : first).stopped.get(5, SECONDS);
                        assertThat(active.stopped)
                                .as("shutdown of the active provider")
                                .isNotDone();
                        assertThat(shared.stopped)
                                .as("shutdown of a provider that another domain uses")
                                .isNotDone();
                        assertThat(shared.initializations)
                                .as("initializations of the shared provider")
                                .hasValue(1);
                    } finally {
                        api.shutdown();
                    }
                    CompletableFuture.allOf(shared.stopped, first.stopped, second.stopped)
                            .get(5, SECONDS);
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void shutdown_stops_every_provider_promptly(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random(id.hashCode());
                    OpenFeatureAPI api = new OpenFeatureAPI() {};
                    Provider first = new Provider(random), second = new Provider(random);
                    register(api, null, first, random);
                    concurrently(
                            Executors.callable(api::shutdown),
                            () -> api.getClient().getBooleanValue("flag", false),
                            () -> {
                                try {
                                    return register(api, random.nextBoolean() ? "a" : null, second, random);
                                } catch (IllegalStateException rejectedDuringShutdown) {
                                    return second.stopped.complete(null);
                                }
                            });
                    api.shutdown();
                    CompletableFuture.allOf(first.stopped, second.stopped).get(5, SECONDS);
                    assertThat(api.getProvider())
                            .as("default provider after the shutdown")
                            .isNotIn(first, second);
                })
                .threads(1)
                .within(ofSeconds(1));
        sim.run();
    }

    /** Registers a provider synchronously or asynchronously. A null domain selects the default provider. */
    private static Void register(OpenFeatureAPI api, String domain, Provider provider, Random random) {
        boolean waits = random.nextBoolean();
        try {
            if (domain == null && waits) api.setProviderAndWait(provider);
            else if (domain == null) api.setProvider(provider);
            else if (waits) api.setProviderAndWait(domain, provider);
            else api.setProvider(domain, provider);
        } catch (OpenFeatureError e) {
            if (!provider.fails) throw e;
        }
        return null;
    }

    private static final class Provider extends NoOpProvider {
        final AtomicInteger initializations = new AtomicInteger();
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        final int delayMillis;
        final boolean fails;

        Provider(Random random) {
            delayMillis = random.nextInt(3);
            fails = random.nextInt(7) == 0;
        }

        @Override
        public void initialize(EvaluationContext context) throws InterruptedException {
            initializations.incrementAndGet();
            Thread.sleep(delayMillis);
            if (fails) throw new GeneralError("The backend is unavailable.");
        }

        @Override
        public void shutdown() {
            stopped.complete(null);
        }
    }

    private static void concurrently(Callable<?>... calls) throws Exception {
        List<FutureTask<?>> tasks = new ArrayList<>();
        for (Callable<?> call : calls) tasks.add(new FutureTask<>(call));
        List<Thread> threads = tasks.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) thread.join();
        for (FutureTask<?> task : tasks) {
            try {
                task.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) throw error;
                throw e;
            }
        }
    }
}
