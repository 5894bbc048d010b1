package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.workload.Concurrently;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Ordinary tests with threads, for {@link SmallTestSearchTest}. */
@OnMachine
@EnabledIf(Launches.IS_LAUNCHED)
class SmallTests {
    private int count;
    private volatile int left;
    private volatile int right;
    private boolean isReady;

    @Test
    void increment() throws Exception {
        Concurrently.run(this::add, this::add);
        assertThat(count).isEqualTo(2);
    }

    private void add() {
        count++; // cause: increment
    }

    @Test
    void asynchronousIncrements() {
        CompletableFuture.allOf(CompletableFuture.runAsync(this::add), CompletableFuture.runAsync(this::add))
                .join();
        assertThat(count).isEqualTo(2);
    }

    @Test
    void philosophers() throws Exception {
        List<Semaphore> forks = Stream.generate(() -> new Semaphore(1)).limit(7).toList();
        Concurrently.run(IntStream.range(0, forks.size())
                .<Task>mapToObj(seat -> () -> dine(forks.get(seat), forks.get((seat + 1) % forks.size())))
                .toArray(Task[]::new));
    }

    private static void dine(Semaphore first, Semaphore second) throws InterruptedException {
        first.acquire();
        second.acquire(); // cause: second fork
        first.release();
        second.release();
    }

    private static final class Taxi {
        synchronized void call(Taxi other) {
            other.respond();
        }

        synchronized void respond() {
            Thread.onSpinWait(); // cause: synchronized method
        }
    }

    @Test
    void synchronizedMethods() throws Exception {
        Taxi one = new Taxi();
        Taxi other = new Taxi();
        Concurrently.run(() -> one.call(other), () -> other.call(one));
    }

    private static final class Listener {
        private final String name;

        Listener(List<Listener> all) {
            all.add(this);
            name = String.valueOf(1); // cause: escape
        }
    }

    @Test
    void escapeFromConstructor() throws Exception {
        List<Listener> all = new CopyOnWriteArrayList<>();
        Concurrently.run(
                () -> assertThat(new Listener(all)).isIn(all),
                () -> all.forEach(listener -> assertThat(listener.name).isNotNull()));
    }

    @Test
    void lockedIncrement() throws Exception {
        Concurrently.run(this::addLocked, this::addLocked);
        assertThat(count).isEqualTo(2);
    }

    private synchronized void addLocked() {
        count++;
    }

    @Test
    void singleThread() {
        add();
        assertThat(count).isOne();
    }

    @Test
    void threeSwitches() throws Exception {
        scanDuringPulse();
    }

    @SimTest(seeds = 10)
    void threeSwitchesInClient(Sim sim) {
        sim.client("app", this::scanDuringPulse);
        sim.run();
    }

    /** The pair is never (0, 1), but two equal scans can see that. */
    private void scanDuringPulse() throws Exception {
        Concurrently.run(
                () -> {
                    left = 1;
                    right = 1;
                    right = 0;
                    left = 0;
                },
                () -> assertThat(left == 0 && right == 1 && readRight() == 1 && left == 0)
                        .isFalse());
    }

    private int readRight() {
        return right;
    }

    @Test
    @SuppressWarnings("WaitNotInLoop")
    void waitWithoutLoop() throws Exception {
        Concurrently.run(
                () -> {
                    synchronized (this) {
                        if (!isReady) {
                            wait(); // cause: wait
                        }
                        assertThat(isReady).isTrue();
                    }
                },
                () -> {
                    synchronized (this) {
                        isReady = true;
                        notifyAll();
                    }
                });
    }

    @Test
    void referenceToList() {
        List<Integer> rows = new ArrayList<>();
        IntStream.range(0, 8).boxed().parallel().forEach(rows::add); // cause: list
        assertThat(rows).hasSize(8);
    }

    @Test
    void referencesToConcurrentMap() throws Exception {
        Map<String, String> map = new ConcurrentHashMap<>(Map.of("key", "value"));
        Concurrently.run(
                () -> assertThat(Stream.of("key").filter(map::containsKey).map(map::get)) // cause: map
                        .doesNotContainNull(),
                () -> map.remove("key"));
    }

    @Test
    void viewOfMap() throws Exception {
        Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1, 2, 2, 3, 3));
        Set<Integer> keys = map.keySet();
        Concurrently.run(() -> keys.remove(1), () -> keys.remove(2)); // cause: view
        assertThat(map.size()).isOne();
    }

    @Test
    void sleepOfOneMillisecond() throws Exception {
        AtomicInteger done = new AtomicInteger();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        pool.execute(done::incrementAndGet);
        Thread.sleep(1);
        assertThat(done).hasValue(1);
        pool.shutdown();
        assertThat(pool.awaitTermination(1, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void large(Sim sim) throws Exception {
        sim.holdThreads(Duration.ZERO);
        Concurrently.run(() -> {}, () -> {
            for (int i = 0; i < 30_000_000; i++) {
                count += i;
            }
        });
    }
}
