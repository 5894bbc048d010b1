package races;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.Queues;
import com.google.common.io.CountingOutputStream;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.workload.Concurrently;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** The tests that {@link ForeignCodeSearchTest} launches. */
@EnabledIf(Launches.IS_LAUNCHED)
@OnMachine
@SuppressWarnings("FutureReturnValueIgnored")
class ForeignCodeSamples {
    @Test
    void fieldOfLibrary() throws Exception {
        var counter = new CountingOutputStream(OutputStream.nullOutputStream());
        Concurrently.run(() -> counter.write(1), () -> counter.write(2));
        assertThat(counter.getCount()).as("bytes").isEqualTo(2);
    }

    @Test
    void collectionAsArgument() throws Exception {
        Map<Integer, String> names = new HashMap<>(Map.of(1, "one", 2, "two"));
        Concurrently.run(
                () -> names.put(3, "three"),
                () -> assertThat(new TreeMap<>(names).size()).isPositive());
    }

    @Test
    void streamOfSynchronizedList() throws Exception {
        List<Integer> numbers = Collections.synchronizedList(new ArrayList<>(List.of(1, 2)));
        Concurrently.run(() -> numbers.add(3), () -> numbers.stream().forEach(number -> {}));
    }

    @Test
    void monitorsInsideJdk() throws Exception {
        List<Integer> left = Collections.synchronizedList(new ArrayList<>(List.of(1)));
        List<Integer> right = Collections.synchronizedList(new ArrayList<>(List.of(2)));
        Concurrently.run(() -> left.addAll(right), () -> right.addAll(left));
    }

    @Test
    void bulkUpdate() throws Exception {
        Map<String, Integer> range = new ConcurrentHashMap<>();
        Concurrently.run(
                () -> range.putAll(new TreeMap<>(Map.of("from", 1, "to", 2))),
                () -> assertThat(!range.containsKey("from") || range.containsKey("to"))
                        .as("whole")
                        .isTrue());
    }

    @Test
    void repeatedFunction() throws Exception {
        var value = new AtomicInteger();
        List<Integer> seen = new CopyOnWriteArrayList<>();
        Concurrently.run(value::incrementAndGet, () -> value.updateAndGet(old -> seen.add(old) ? old + 1 : old));
        assertThat(seen).as("calls").hasSize(1);
    }

    @Test
    @SuppressWarnings("serial")
    void inheritedAtomic() throws Exception {
        var value = new AtomicInteger() {};
        Concurrently.run(() -> value.set(value.get() + 1), () -> value.set(value.get() + 1));
        assertThat(value.get()).as("sum").isEqualTo(2);
    }

    @Test
    void periodicTask() throws Exception {
        Queue<Integer> waiting = new ConcurrentLinkedQueue<>();
        List<Integer> sent = new CopyOnWriteArrayList<>();
        Runnable flush = () -> {
            sent.addAll(waiting);
            waiting.clear();
        };
        var timer = Executors.newSingleThreadScheduledExecutor();
        timer.scheduleWithFixedDelay(flush, 500, 500, MILLISECONDS);
        Thread.sleep(1);
        waiting.add(1);
        timer.shutdown();
        assertThat(timer.awaitTermination(5, SECONDS)).isTrue();
        flush.run();
        assertThat(sent).as("sent").hasSize(1);
    }

    private static int chargeWithRetry(boolean isIdempotent) throws InterruptedException {
        var pool = Executors.newCachedThreadPool();
        var charges = new AtomicInteger();
        Runnable charge = () -> charges.updateAndGet(old -> isIdempotent ? 1 : old + 1);
        CompletableFuture.runAsync(charge, pool)
                .orTimeout(300, MILLISECONDS)
                .exceptionallyCompose(timeout -> CompletableFuture.runAsync(charge, pool))
                .join();
        pool.shutdown();
        assertThat(pool.awaitTermination(5, SECONDS)).isTrue();
        return charges.get();
    }

    @Test
    void retryAfterTimeout() throws Exception {
        assertThat(chargeWithRetry(false)).as("charges").isEqualTo(1);
    }

    @Test
    void swallowedAssertion() {
        Runnable check = () -> assertThat("a").isEqualTo("b");
        var unused = Futures.submit(check, MoreExecutors.directExecutor());
    }

    /** The slot stays taken if the first attempt times out. */
    @Test
    void stateAfterTimeout() {
        var isTaken = new AtomicBoolean(true);
        CompletableFuture.runAsync(() -> {})
                .orTimeout(300, MILLISECONDS)
                .thenRun(() -> isTaken.set(false))
                .exceptionally(timeout -> null)
                .join();
        if (isTaken.get()) {
            throw new IllegalStateException("no free slot");
        }
    }

    /** A full buffer wakes only one of its waiting producers. */
    private static final class Buffer {
        private int size;

        synchronized void put() throws InterruptedException {
            while (size == 100) {
                wait();
            }
            if (size++ == 0) {
                notifyAll();
            }
        }

        synchronized void take() throws InterruptedException {
            while (size == 0) {
                wait();
            }
            if (size-- == 100) {
                notify();
            }
        }
    }

    @Test
    void lateConsumer() throws Exception {
        var buffer = new Buffer();
        Task producer = () -> {
            for (int i = 0; i < 40; i++) {
                buffer.put();
            }
        };
        Concurrently.run(producer, producer, producer, () -> {
            for (int i = 0; i < 120; i++) {
                buffer.take();
            }
        });
    }

    /** Each step of the protocol runs only if the other thread has just made its own step. The statistics add many irrelevant conflicts. */
    @Test
    void deepHandshake() throws Exception {
        var step = new AtomicInteger();
        var statistics = new AtomicInteger();
        Runnable count = () -> IntStream.range(0, 6).forEach(any -> statistics.incrementAndGet());
        Concurrently.run(
                () -> {
                    count.run();
                    step.set(1);
                    if (step.compareAndSet(2, 3) && step.compareAndSet(4, 5)) {
                        assertThat(step.get()).as("step").isEqualTo(5);
                    }
                    step.set(0);
                },
                () -> {
                    count.run();
                    if (step.compareAndSet(1, 2) && step.compareAndSet(3, 4)) {
                        step.compareAndSet(5, 6);
                    }
                });
    }

    /** The other thread reads the counter only if the loop is interrupted, so the first run shows no conflict on it. */
    @Test
    void laterPassWithoutConflict() throws Exception {
        int[] state = new int[2];
        Concurrently.run(
                () -> {
                    state[0] = 1;
                    for (int i = 0; i < 5; i++) {
                        state[1] = i;
                    }
                    state[0] = 0;
                },
                () -> assertThat(state[0] == 1 && state[1] == 3).as("middle").isFalse());
    }

    @Test
    void listUsedByJdk() throws Exception {
        List<Integer> numbers = new ArrayList<>(List.of(1, 2));
        Concurrently.run(() -> numbers.add(3), () -> {
            assertThat(numbers.get(0)).isOne();
            assertThat(String.valueOf(numbers)).startsWith("[");
        });
    }

    @Test
    void workloadOnMachine(Sim sim) {
        var next = new AtomicInteger();
        Set<Integer> ids = ConcurrentHashMap.newKeySet();
        sim.workload("app", any -> {
            int id = next.get();
            next.set(id + 1);
            assertThat(ids.add(id)).as("unique").isTrue();
        });
        sim.run();
    }

    // The remaining tests are correct.

    @Test
    @Timeout(value = 1, unit = MILLISECONDS)
    void shortTimeout() throws Exception {
        Concurrently.run(() -> {}, () -> {});
    }

    @Test
    void timerThrowsOwnException() {
        CompletableFuture.runAsync(() -> {})
                .orTimeout(100, MILLISECONDS)
                .exceptionally(late -> {
                    throw new IllegalStateException("no reply");
                })
                .join();
    }

    @Test
    void testThrowsAfterItsWait() throws Exception {
        BlockingQueue<Integer> replies = new LinkedBlockingQueue<>();
        CompletableFuture.runAsync(() -> replies.add(1));
        if (Queues.drain(replies, new ArrayList<>(), 1, 300, MILLISECONDS) == 0) {
            throw new IllegalStateException("no reply");
        }
    }

    @Test
    void testWaitsInLibrary() throws Exception {
        BlockingQueue<Integer> replies = new LinkedBlockingQueue<>();
        var sent = new AtomicInteger();
        CompletableFuture.runAsync(() -> replies.add(sent.incrementAndGet()));
        assertThat(Queues.drain(replies, new ArrayList<>(), 1, 300, MILLISECONDS))
                .isEqualTo(1);
    }

    @Test
    void idempotentRetry() throws Exception {
        assertThat(chargeWithRetry(true)).isEqualTo(1);
    }

    @Test
    void timeoutReachesTest() {
        var done = new AtomicBoolean();
        CompletableFuture.runAsync(() -> done.set(true))
                .orTimeout(100, MILLISECONDS)
                .join();
        assertThat(done).isTrue();
    }

    @Test
    void testWaitsForLessThanTimeout() throws Exception {
        var done = new CountDownLatch(1);
        CompletableFuture.runAsync(done::countDown).orTimeout(300, MILLISECONDS);
        assertThat(done.await(100, MILLISECONDS)).isTrue();
    }

    @Test
    void wrappedTimeout() {
        var done = new AtomicBoolean();
        assertDoesNotThrow(() -> CompletableFuture.runAsync(() -> done.set(true))
                .orTimeout(100, MILLISECONDS)
                .join());
    }

    @Test
    void testSchedulesItsCheck() throws Exception {
        var done = new AtomicBoolean();
        var timer = Executors.newSingleThreadScheduledExecutor();
        var seen = timer.schedule(done::get, 500, MILLISECONDS);
        CompletableFuture.runAsync(() -> done.set(true));
        assertThat(seen.get()).isTrue();
        timer.shutdown();
    }

    @Test
    void testMeasuresTime() {
        long start = System.nanoTime();
        var done = new AtomicBoolean();
        CompletableFuture.runAsync(() -> done.set(true))
                .completeOnTimeout(null, 300, MILLISECONDS)
                .join();
        assertThat(System.nanoTime() - start).isLessThan(100_000_000);
    }

    @Test
    void testCountsPeriods() throws Exception {
        var ticks = new AtomicInteger();
        var timer = Executors.newSingleThreadScheduledExecutor();
        timer.scheduleAtFixedRate(ticks::incrementAndGet, 100, 100, MILLISECONDS);
        Thread.sleep(250);
        assertThat(ticks.get()).isEqualTo(2);
        timer.shutdown();
    }

    @Test
    void manySchedules() throws Exception {
        Map<Integer, Integer> counts = new ConcurrentHashMap<>();
        Runnable count = () -> {
            for (int i = 0; i < 6; i++) {
                counts.merge(i % 2, 1, Integer::sum);
            }
        };
        Concurrently.run(count::run, count::run, count::run);
        assertThat(counts).containsEntry(0, 9);
    }
}
