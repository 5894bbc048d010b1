package reactor.pool;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.allOf;
import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class PoolAcquireTest {
    @SimTest(strict = true)
    void timeouts_and_cancellations_do_not_lose_resources(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void disposal_ends_every_acquisition(Sim sim) {
        run(sim, true);
    }

    @SimTest(strict = true)
    void surplus_borrowers_time_out(Sim sim) {
        sim.workload("app", () -> {
                    Executor threads = Executors.newCachedThreadPool();
                    return id -> {
                        Random random = new Random();
                        int size = 1 + random.nextInt(2);
                        Mono<Object> allocator = Mono.fromCallable(Object::new);
                        var pool = PoolBuilder.from(
                                        random.nextBoolean() ? allocator : allocator.delayElement(ofMillis(1)))
                                .sizeBetween(0, size)
                                .buildPool();
                        if (random.nextBoolean())
                            pool.acquire().flatMap(PooledRef::release).block();
                        Queue<Object> held = new ConcurrentLinkedQueue<>();
                        Runnable borrow = () -> pool.acquire(ofMillis(3))
                                .doOnNext(ref -> held.add(ref.poolable()))
                                .onErrorComplete(TimeoutException.class)
                                .block();
                        assertThat(allOf(
                                        runAsync(borrow, threads),
                                        runAsync(borrow, threads),
                                        runAsync(borrow, threads)))
                                .as("each borrower receives a resource or times out")
                                .succeedsWithin(ofSeconds(60));
                        assertThat(held)
                                .as("resources in use")
                                .doesNotHaveDuplicates()
                                .hasSizeLessThanOrEqualTo(size);
                        pool.dispose();
                    };
                })
                .threads(1);
        sim.run();
    }

    private static void run(Sim sim, boolean disposeEarly) {
        sim.workload("app", () -> {
                    Executor threads = Executors.newCachedThreadPool();
                    return id -> new Scenario().run(threads, disposeEarly);
                })
                .threads(1);
        sim.run();
    }

    private static final class Scenario {
        final Random random = new Random();
        final int size = 1 + random.nextInt(2);
        final Set<Object> live = ConcurrentHashMap.newKeySet();
        final Set<Object> borrowed = ConcurrentHashMap.newKeySet();
        final Queue<String> violations = new ConcurrentLinkedQueue<>();
        final InstrumentedPool<Object> pool = build();

        InstrumentedPool<Object> build() {
            boolean unreliable = random.nextInt(4) == 0;
            Mono<Object> allocator = Mono.fromCallable(() -> {
                if (unreliable && random.nextBoolean()) throw new IOException("allocation failed");
                Object resource = new Object();
                live.add(resource);
                return resource;
            });
            var builder = PoolBuilder.from(random.nextBoolean() ? allocator : allocator.delaySubscription(ofMillis(2)))
                    .sizeBetween(random.nextInt(4) == 0 ? size : 0, size)
                    .idleResourceReuseOrder(random.nextBoolean())
                    .destroyHandler(resource -> Mono.fromRunnable(() -> {
                        if (!live.remove(resource)) violations.add("destroyed twice");
                        if (borrowed.contains(resource)) violations.add("destroyed while in use");
                    }));
            if (random.nextInt(4) == 0) builder.maxPendingAcquire(1);
            if (random.nextInt(4) == 0) builder.evictionIdle(ofMillis(2)).evictInBackground(ofMillis(4));
            if (random.nextInt(4) == 0) builder.acquisitionScheduler(Schedulers.parallel());
            return builder.buildPool();
        }

        void run(Executor threads, boolean disposeEarly) throws Exception {
            try {
                var borrowers = allOf(IntStream.range(0, 3)
                        .mapToObj(i -> runAsync(this::borrow, threads))
                        .toArray(CompletableFuture[]::new));
                if (disposeEarly) {
                    Thread.sleep(random.nextInt(3));
                    pool.disposeLater().block();
                }
                borrowers.join();
                if (!disposeEarly) {
                    var metrics = pool.metrics();
                    awaitZero("acquired resources", metrics::acquiredSize);
                    awaitZero("pending acquisitions", metrics::pendingAcquireSize);
                    awaitZero(
                            "allocated resources that are not idle",
                            () -> metrics.allocatedSize() - metrics.idleSize());
                }
                assertThat(violations).as("violations of exclusive ownership").isEmpty();
            } finally {
                pool.dispose();
            }
        }

        void borrow() {
            var done = new CompletableFuture<Void>();
            var acquisition = random.nextBoolean() ? pool.acquire() : pool.acquire(ofMillis(1 + random.nextInt(3)));
            // Unlike a lambda subscriber, a BaseSubscriber still receives a resource that races with its cancellation.
            var subscriber = new BaseSubscriber<PooledRef<Object>>() {
                @Override
                protected void hookOnNext(PooledRef<Object> ref) {
                    if (!borrowed.add(ref.poolable())) violations.add("lent twice");
                    if (!live.contains(ref.poolable())) violations.add("lent after its destruction");
                    Mono.delay(ofMillis(random.nextInt(3)))
                            .flatMap(tick -> {
                                borrowed.remove(ref.poolable());
                                return random.nextInt(4) == 0 ? ref.invalidate() : ref.release();
                            })
                            .subscribe(null, done::completeExceptionally, () -> done.complete(null));
                }

                @Override
                protected void hookOnError(Throwable error) {
                    if (error instanceof IOException
                            || error instanceof TimeoutException
                            || error instanceof PoolAcquirePendingLimitException
                            || error instanceof PoolShutdownException) {
                        done.complete(null);
                    } else {
                        done.completeExceptionally(error);
                    }
                }
            };
            acquisition.subscribe(subscriber);
            if (random.nextInt(4) == 0) {
                LockSupport.parkNanos(random.nextInt(3) * 1_000_000L);
                subscriber.cancel();
            } else {
                assertThat(done).as("the acquisition ends").succeedsWithin(ofSeconds(60));
            }
        }
    }

    private static void awaitZero(String description, IntSupplier gauge) throws InterruptedException {
        for (int pause = 1; pause < 350; pause++) {
            if (gauge.getAsInt() == 0) return;
            Thread.sleep(pause);
        }
        assertThat(gauge.getAsInt()).as(description).isZero();
    }
}
