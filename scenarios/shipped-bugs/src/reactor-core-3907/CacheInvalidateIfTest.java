package reactor.core.publisher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Concurrently;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Checks that each subscriber of a cached Mono gets a result despite invalidations and cancellations. */
class CacheInvalidateIfTest {
    @SimTest(strict = true)
    void subscriptions_race_with_invalidation(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void subscriptions_race_with_cancellation(Sim sim) {
        run(sim, true);
    }

    private static void run(Sim sim, boolean cancel) {
        sim.workload("app", () -> {
                    Scheduler scheduler = Schedulers.newParallel("source", 2);
                    return id -> race(scheduler, cancel);
                })
                .threads(1);
        sim.run();
    }

    private static void race(Scheduler scheduler, boolean cancel) throws Exception {
        AtomicInteger loads = new AtomicInteger();
        AtomicInteger expired = new AtomicInteger();
        int failingLoad = !cancel && random(4) == 0 ? 1 + random(2) : 0;
        Mono<Integer> load = Mono.defer(() -> {
            int value = loads.incrementAndGet();
            return value == failingLoad ? Mono.error(new LoadFailure()) : Mono.just(value);
        });
        Mono<Integer> source = switch (random(3)) {
            case 0 -> load;
            case 1 -> load.subscribeOn(scheduler);
            default -> Mono.delay(Duration.ofMillis(1), scheduler).flatMap(tick -> load);
        };
        boolean always = random(4) == 0;
        Mono<Integer> cached = source.cacheInvalidateIf(value -> always || value <= expired.get());
        if (random(2) == 0) {
            cached.subscribeWith(new Reader()).result();
            expired.set(1);
        }
        Reader first = new Reader();
        boolean early = cancel && random(2) == 0;
        if (early) {
            cached.subscribe(first);
        }
        Concurrently.run(
                () -> {
                    if (!early) {
                        cached.subscribe(first);
                    }
                },
                () -> {
                    if (cancel) {
                        first.dispose();
                    } else {
                        expired.set(cached.subscribeWith(new Reader()).result());
                        cached.subscribeWith(new Reader()).result();
                    }
                },
                () -> {
                    Reader reader = cached.subscribeWith(new Reader());
                    if (cancel && random(2) == 0) {
                        reader.dispose();
                    } else {
                        reader.result();
                    }
                });
        if (!cancel) {
            first.result();
        }
        cached.subscribeWith(new Reader()).result();
    }

    private static final class LoadFailure extends Exception {}

    private static final class Reader extends BaseSubscriber<Integer> {
        final List<Integer> values = new CopyOnWriteArrayList<>();
        final CountDownLatch done = new CountDownLatch(1);
        volatile Throwable failure;

        @Override
        protected void hookOnNext(Integer value) {
            values.add(value);
        }

        @Override
        protected void hookOnError(Throwable error) {
            failure = error;
        }

        @Override
        protected void hookFinally(SignalType type) {
            done.countDown();
        }

        int result() throws InterruptedException {
            await(done, "the subscriber gets a result");
            if (failure instanceof LoadFailure) {
                return 0;
            }
            assertThat(failure).isNull();
            assertThat(values).hasSize(1);
            return values.get(0);
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static void await(CountDownLatch latch, String event) throws InterruptedException {
        assertThat(latch.await(100, TimeUnit.SECONDS)).as(event).isTrue();
    }
}
