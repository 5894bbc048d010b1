package reactor.pool;

import static java.time.Duration.ofMillis;
import static java.util.concurrent.CompletableFuture.allOf;
import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

class PoolAcquireTest {
    @SimTest(strict = true)
    void a_successful_acquisition_cancels_its_timer(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random();
                    List<Disposable> timers = new CopyOnWriteArrayList<>();
                    // These timers never fire, so every acquisition succeeds.
                    var pool = PoolBuilder.from(Mono.fromCallable(Object::new))
                            .sizeBetween(0, 1 + random.nextInt(2))
                            .pendingAcquireTimer((task, timeout) -> {
                                Disposable timer = Disposables.single();
                                timers.add(timer);
                                return timer;
                            })
                            .buildPool();
                    PooledRef<Object> first = pool.acquire().block();
                    Runnable borrow = () -> giveBack(pool.acquire(ofMillis(5)).block(), random);
                    race(borrow, borrow, () -> giveBack(first, random));
                    assertThat(timers.stream()
                                    .filter(timer -> !timer.isDisposed())
                                    .count())
                            .as("active timers after all acquisitions have succeeded")
                            .isZero();
                    pool.dispose();
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void an_exhausted_pool_rejects_only_the_borrowers_above_its_pending_limit(Sim sim) {
        sim.workload("app", id -> {
                    int limit = new Random().nextInt(4);
                    var pool = PoolBuilder.from(Mono.fromCallable(Object::new))
                            .sizeBetween(0, 1)
                            .maxPendingAcquire(limit)
                            .buildPool();
                    PooledRef<Object> first = pool.acquire().block();
                    List<Throwable> rejections = new CopyOnWriteArrayList<>();
                    Runnable borrow =
                            () -> pool.acquire().flatMap(PooledRef::release).subscribe(null, rejections::add);
                    race(borrow, borrow, borrow);
                    assertThat(pool.metrics().pendingAcquireSize())
                            .as("pending borrowers")
                            .isLessThanOrEqualTo(limit);
                    assertThat(rejections.size()).as("rejected borrowers").isEqualTo(3 - limit);
                    first.release().block();
                    assertThat(pool.metrics().pendingAcquireSize())
                            .as("pending borrowers after the release")
                            .isZero();
                    pool.dispose();
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void warmup_and_failed_allocations_do_not_strand_borrowers(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random();
                    int size = 1 + random.nextInt(3);
                    int minimum = random.nextInt(size + 1);
                    Mono<Object> allocator = Mono.fromCallable(() -> {
                        if (random.nextInt(4) == 0) throw new IOException("allocation failed");
                        return new Object();
                    });
                    var pool = PoolBuilder.from(
                                    random.nextBoolean() ? allocator : allocator.delaySubscription(ofMillis(1)))
                            .sizeBetween(minimum, size, random.nextBoolean() ? 1 : Math.max(1, minimum))
                            .evictionPredicate((resource, metadata) -> metadata.acquireCount() > 1)
                            .buildPool();
                    pool.warmup().onErrorComplete().block();
                    Runnable borrow = () -> pool.acquire()
                            .onErrorComplete(IOException.class)
                            .blockOptional()
                            .ifPresent(ref -> giveBack(ref, random));
                    race(borrow, borrow, borrow);
                    var metrics = pool.metrics();
                    assertThat(awaitZero(metrics::acquiredSize))
                            .as("acquired resources")
                            .isZero();
                    assertThat(awaitZero(() -> metrics.allocatedSize() - metrics.idleSize()))
                            .as("lost permits")
                            .isZero();
                    pool.dispose();
                })
                .threads(1);
        sim.run();
    }

    private static void giveBack(PooledRef<Object> ref, Random random) {
        (random.nextInt(4) == 0 ? ref.invalidate() : ref.release()).block();
    }

    private static int awaitZero(IntSupplier gauge) throws InterruptedException {
        for (int pause = 1; pause < 350; pause++) {
            if (gauge.getAsInt() == 0) return 0;
            Thread.sleep(pause);
        }
        return gauge.getAsInt();
    }

    /** Runs each action in its own thread, and waits for all of them. */
    private static void race(Runnable... actions) {
        allOf(Stream.of(actions)
                        .map(action -> runAsync(action, task -> new Thread(task).start()))
                        .toArray(CompletableFuture[]::new))
                .join();
    }
}
