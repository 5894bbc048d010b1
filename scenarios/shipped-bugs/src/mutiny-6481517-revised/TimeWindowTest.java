package io.smallrye.mutiny;

import static java.time.Duration.ofMillis;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.smallrye.mutiny.subscription.MultiEmitter;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;

class TimeWindowTest {
    private static final String COMPLETED = "completed";

    @SimTest(strict = true)
    void the_last_window_ends_like_the_source(Sim sim) {
        sim.workload("app", id -> {
                    Pipeline pipeline = new Pipeline(Long.MAX_VALUE);
                    pipeline.emit();
                    assertThat(pipeline.delivered.tryAcquire(pipeline.sent.size(), 60, SECONDS))
                            .as("all items arrive while the source is open")
                            .isTrue();
                    Object end = pipeline.end(random(4) > 0);
                    assertThat(pipeline.outcome.get(60, SECONDS))
                            .as("end of the stream")
                            .isEqualTo(end);
                    assertThat(pipeline.received).as("items of all windows").isEqualTo(pipeline.sent);
                    if (end != COMPLETED) {
                        assertThat(pipeline.windowFailure
                                        .completeOnTimeout("no window failed", 60, SECONDS)
                                        .get())
                                .as("failure of the source reaches the open window")
                                .isEqualTo(end);
                    }
                    for (CompletableFuture<Object> window : pipeline.windows) {
                        assertThat(window).as("end of a window").succeedsWithin(60, SECONDS);
                    }
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void the_terminal_signal_is_the_last_signal(Sim sim) {
        sim.workload("app", id -> {
                    Pipeline pipeline = new Pipeline(random(2) == 0 ? 1 + random(2) : Long.MAX_VALUE);
                    pipeline.emit();
                    pipeline.end(random(2) == 0);
                    pipeline.outcome.get(60, SECONDS);
                    Thread.sleep(20);
                    assertThat(pipeline.terminals)
                            .as("terminal signals of the stream")
                            .hasSize(1);
                    assertThat(pipeline.lateWindow)
                            .as("onItem ran during or after the terminal signal")
                            .isFalse();
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void completion_does_not_discard_items(Sim sim) {
        sim.workload("app", id -> {
                    Pipeline pipeline = new Pipeline(Long.MAX_VALUE);
                    pipeline.emit();
                    pipeline.end(false);
                    pipeline.delivered.tryAcquire(pipeline.sent.size(), 60, SECONDS);
                    assertThat(pipeline.received)
                            .as("items emitted before completion, even in late windows")
                            .isEqualTo(pipeline.sent);
                })
                .threads(1);
        sim.run();
    }

    /** Records windows of 2 ms. A MultiSubscriber receives the operator's signals without a serializing wrapper. */
    private static final class Pipeline implements MultiSubscriber<Multi<Integer>> {
        final CompletableFuture<MultiEmitter<? super Integer>> source = new CompletableFuture<>();
        final CompletableFuture<Object> outcome = new CompletableFuture<>();
        final CompletableFuture<Object> windowFailure = new CompletableFuture<>();
        final List<CompletableFuture<Object>> windows = new CopyOnWriteArrayList<>();
        final List<Object> terminals = new CopyOnWriteArrayList<>();
        final List<Integer> sent = new CopyOnWriteArrayList<>();
        final List<Integer> received = new CopyOnWriteArrayList<>();
        final Semaphore delivered = new Semaphore(0);
        final long demand;
        volatile boolean lateWindow;

        Pipeline(long demand) {
            this.demand = demand;
            Multi.createFrom()
                    .<Integer>emitter(source::complete)
                    .group()
                    .intoMultis()
                    .every(ofMillis(2))
                    .subscribe()
                    .withSubscriber(this);
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(demand);
        }

        @Override
        public void onItem(Multi<Integer> window) {
            CompletableFuture<Object> end = new CompletableFuture<>();
            windows.add(end);
            window.onItem()
                    .invoke(received::add)
                    .onFailure()
                    .invoke(windowFailure::complete)
                    .subscribe()
                    .with(item -> delivered.release(), end::complete, () -> end.complete(COMPLETED));
            lateWindow |= !terminals.isEmpty();
        }

        @Override
        public void onFailure(Throwable failure) {
            terminals.add(failure);
            outcome.complete(failure);
        }

        @Override
        public void onCompletion() {
            terminals.add(COMPLETED);
            outcome.complete(COMPLETED);
        }

        void emit() throws InterruptedException {
            for (int item = 0, count = 1 + random(3); item < count; item++) {
                source.join().emit(item);
                sent.add(item);
                Thread.sleep(random(3));
            }
        }

        Object end(boolean fails) {
            if (fails) {
                IOException failure = new IOException("The source failed");
                source.join().fail(failure);
                return failure;
            }
            source.join().complete();
            return COMPLETED;
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
