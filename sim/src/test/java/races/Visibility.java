package races;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.workload.Concurrently;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Tests with data races, for {@link StaleReadTest}. The first ones need a stale read to fail, and the others must pass. */
@OnMachine
@EnabledIf(Launches.IS_LAUNCHED)
@SuppressWarnings({"NonFinalStaticField", "ThreadPriorityCheck"})
class Visibility {
    private static final class Box {
        int value;

        Box() {
            value = 7; // cause: unsafePublication write
        }
    }

    private record Frozen(Box box) {}

    private static final class Amount {
        int cents;

        static Amount of(int cents) {
            Amount amount = new Amount();
            amount.cents = cents;
            return amount;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Amount amount && amount.cents == cents;
        }

        @Override
        public int hashCode() {
            return cents;
        }
    }

    private record Price(Amount amount) implements Cloneable {
        Price copy() throws CloneNotSupportedException {
            return (Price) clone();
        }
    }

    private static boolean isStopped;
    private static String absent;
    private double number;
    private boolean isReady;
    private Box box;
    private Frozen frozen;
    private List<Box> boxes;
    private IntSupplier lambda;
    private Object held;
    private int hash;
    private long sum;
    private volatile long version;

    private static Thread started(Runnable task) {
        Thread thread = new Thread(task);
        thread.start();
        return thread;
    }

    @Test
    void stopFlag() throws Exception {
        Thread worker = started(() -> {
            while (!isStopped) { // cause: stopFlag read
                sum++;
            }
        });
        Thread.sleep(2);
        isStopped = true; // cause: stopFlag write
        worker.join();
    }

    @Test
    void flagWithTask() throws Exception {
        Runnable task = () -> sum++;
        Thread worker = started(() -> {
            while (!isStopped) { // cause: flagWithTask read
                task.run();
            }
        });
        Thread.sleep(20);
        isStopped = true; // cause: flagWithTask write
        worker.join();
    }

    @Test
    void flagBehindLambda() throws Exception {
        BooleanSupplier isCancelled = () -> isStopped; // cause: flagBehindLambda read
        Runnable task = this::work;
        Thread worker = started(() -> {
            while (!isCancelled.getAsBoolean()) {
                task.run();
            }
        });
        Thread.sleep(20);
        isStopped = true; // cause: flagBehindLambda write
        worker.join();
    }

    private void work() {
        sum++;
    }

    @Test
    void flagBehindGetter() throws Exception {
        Thread worker = started(() -> {
            while (isRunning()) {
                sum++;
            }
        });
        Thread.sleep(2);
        isStopped = true; // cause: flagBehindGetter write
        worker.join();
    }

    private static boolean isRunning() {
        return !isStopped; // cause: flagBehindGetter read
    }

    @Test
    void flagInArray() throws Exception {
        boolean[] flags = new boolean[1];
        Thread worker = started(() -> {
            while (true) {
                if (flags[0]) { // cause: flagInArray read
                    return;
                }
            }
        });
        flags[0] = true; // cause: flagInArray write
        worker.join();
    }

    @Test
    void messagePassing() throws Exception {
        Concurrently.run(
                () -> {
                    number = 0.5; // cause: messagePassing write
                    isReady = true;
                },
                () -> assertThat(isReady ? number : 0.5).isPositive()); // cause: messagePassing read
    }

    @Test
    void unsafePublication() throws Exception {
        Concurrently.run(() -> box = new Box(), () -> {
            Box seen = box;
            assertThat(seen == null ? 7 : seen.value).isEqualTo(7); // cause: unsafePublication read
        });
    }

    @Test
    void elementOfReferences() throws Exception {
        String[] names = new String[1];
        Concurrently.run(
                () -> {
                    names[0] = "name"; // cause: elementOfReferences write
                    isReady = true;
                },
                () -> assertThat(isReady ? names[0] : "").isNotNull()); // cause: elementOfReferences read
    }

    @Test
    void cachedHash() throws Exception {
        Concurrently.run(
                () -> assertThat(hash()).isOne(), () -> assertThat(hash()).isOne());
    }

    private int hash() {
        if (hash == 0) {
            hash = 1;
        }
        return hash;
    }

    @Test
    void finalFields() throws Exception {
        Concurrently.run(
                () -> {
                    frozen = new Frozen(new Box());
                    boxes = List.of(new Box());
                    Box captured = new Box();
                    lambda = () -> captured.value;
                },
                () -> {
                    assertThat(frozen == null ? 7 : frozen.box.value).isEqualTo(7);
                    assertThat(boxes == null ? 7 : boxes.get(0).value).isEqualTo(7);
                    assertThat(lambda == null ? 7 : lambda.getAsInt()).isEqualTo(7);
                });
    }

    private static Box filled() {
        Box result = new Box();
        result.value = 8;
        return result;
    }

    private void publish(int times) {
        for (int i = 0; i < times; i++) {
            boxes = List.of(filled());
        }
    }

    private static void assertFilled(List<?> seen) {
        assertThat(seen == null ? 8 : ((Box) seen.get(0)).value).isEqualTo(8);
    }

    @Test
    void finalFieldsAfterManyWrites() throws Exception {
        Concurrently.run(() -> publish(10), () -> assertFilled(boxes));
    }

    @Test
    void finalFieldsAtHotSite() throws Exception {
        for (int i = 0; i < 5_000; i++) {
            hold(null);
        }
        Concurrently.run(() -> hold(List.of(filled())), () -> assertFilled((List<?>) held));
    }

    private void hold(Object object) {
        held = object;
    }

    @Test
    void finalFieldsInCopiedArray() throws Exception {
        List<?>[] lists = new List<?>[1];
        started(() -> lists[0] = List.of(filled()));
        Thread.yield();
        assertFilled(lists.clone()[0]);
    }

    @Test
    void finalFieldsInMethodsOfRecord() throws Exception {
        Price expected = new Price(Amount.of(8));
        Concurrently.run(() -> held = new Price(Amount.of(8)), () -> {
            if (held instanceof Price price) {
                assertThat(price.hashCode()).isEqualTo(expected.hashCode());
            }
        });
    }

    @Test
    void finalFieldsOfComparedRecord() throws Exception {
        Price expected = new Price(Amount.of(8));
        Concurrently.run(() -> held = new Price(Amount.of(8)), () -> {
            if (held instanceof Price price) {
                assertThat(expected).isEqualTo(price);
            }
        });
    }

    @Test
    void finalFieldsOfClone() throws Exception {
        Concurrently.run(() -> held = new Price(Amount.of(8)), () -> {
            if (held instanceof Price price) {
                assertThat(price.copy().amount.cents).isEqualTo(8);
            }
        });
    }

    @Test
    void publicationInSkipList() throws Exception {
        Map<Integer, Box> map = new ConcurrentSkipListMap<>();
        Concurrently.run(() -> map.put(1, filled()), () -> {
            Box seen = map.get(1);
            assertThat(seen == null ? 8 : seen.value).isEqualTo(8);
        });
    }

    @Test
    void interruptThatAnotherThreadDetects() throws Exception {
        Thread main = Thread.currentThread();
        CompletableFuture.allOf(
                        CompletableFuture.runAsync(
                                () -> {
                                    isReady = true;
                                    main.interrupt();
                                },
                                Visibility::started),
                        CompletableFuture.runAsync(
                                () -> assertThat(!main.isInterrupted() || isReady)
                                        .isTrue(),
                                Visibility::started))
                .join();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void publicationAfterFence() throws Exception {
        Concurrently.run(
                () -> {
                    Box created = filled();
                    VarHandle.releaseFence();
                    box = created;
                },
                () -> assertThat(box == null ? 8 : box.value).isEqualTo(8));
    }

    @Test
    void valueThatAnEarlierThreadHasSeen() throws Exception {
        Concurrently.run(() -> isReady = true, () -> {
            if (isReady) {
                assertThat(CompletableFuture.supplyAsync(() -> isReady).join()).isTrue();
            }
        });
    }

    @Test
    void loopsThatSleepOrSynchronize() throws Exception {
        AtomicLong rounds = new AtomicLong();
        Concurrently.run(
                () -> {
                    while (!isReady) {
                        Thread.sleep(1);
                    }
                },
                () -> {
                    while (!isReady) {
                        rounds.incrementAndGet();
                        Thread.yield();
                    }
                },
                () -> isReady = true);
    }

    @Test
    void loopWithAnotherExit() throws Exception {
        Thread worker = started(() -> {
            while (!isReady && sum < 20_000) {
                sum++;
            }
        });
        isReady = true;
        worker.join();
    }

    @Test
    void loopThatComputesDuringLongSleep() {
        Thread janitor = new Thread(() -> Uninterruptibles.sleepUninterruptibly(Duration.ofMinutes(1)));
        janitor.setDaemon(true);
        janitor.start();
        long start = System.nanoTime();
        while (hasWork()) {
            sum++;
        }
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(1));
    }

    private boolean hasWork() {
        return sum < 70_000;
    }

    @Test
    void loopWithAnotherExitInItsGetter() throws Exception {
        Thread worker = started(() -> {
            while (!isDone()) {
                sum++;
            }
        });
        isReady = true;
        worker.join();
    }

    private boolean isDone() {
        return isReady || sum >= 20_000;
    }

    @Test
    void publicationInReferenceQueue() throws Exception {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> reference = new WeakReference<>(this, queue);
        Concurrently.run(
                () -> {
                    isReady = true;
                    reference.enqueue();
                },
                () -> assertThat(queue.poll() == null || isReady).isTrue());
    }

    @Test
    void publicationThroughReflection() throws Exception {
        Field field = Visibility.class.getDeclaredField("version");
        Concurrently.run(
                () -> {
                    isReady = true;
                    field.setLong(this, 1);
                },
                () -> assertThat(version == 0 || isReady).isTrue(),
                () -> assertThat(field.getLong(this) == 0 || isReady).isTrue());
    }

    @Test
    void publicationThroughMethodHandles() throws Exception {
        MethodHandle setter = MethodHandles.lookup().findSetter(Visibility.class, "version", long.class);
        MethodHandle getter = MethodHandles.lookup().unreflectGetter(Visibility.class.getDeclaredField("version"));
        Concurrently.run(
                () -> {
                    isReady = true;
                    assertThatCode(() -> setter.invoke(this, 1)).doesNotThrowAnyException();
                },
                () -> assertThat(version == 0 || isReady).isTrue(),
                () -> assertThatCode(() -> assertThat((long) getter.invoke(this) == 0 || isReady)
                                .isTrue())
                        .doesNotThrowAnyException());
    }

    private void loopWhileFlagIsSet(BooleanSupplier isDone, Runnable task) throws Exception {
        Thread worker = started(() -> {
            while (!isDone.getAsBoolean()) {
                task.run();
            }
        });
        isReady = true;
        worker.join();
    }

    @Test
    void loopThatItsTaskEnds() throws Exception {
        List<Object> done = new ArrayList<>();
        loopWhileFlagIsSet(() -> isReady, () -> {
            done.add(this);
            if (done.size() == 20_000) {
                isReady = true;
            }
        });
    }

    @Test
    void loopThatItsLastTaskEnds() throws Exception {
        Iterator<Runnable> tasks = Iterables.concat(
                        Collections.<Runnable>nCopies(20_000, this::work), List.<Runnable>of(() -> isReady = true))
                .iterator();
        loopWhileFlagIsSet(() -> isReady, () -> tasks.next().run());
    }

    @Test
    void handleOfVolatileFieldIsDirect() throws Exception {
        MethodHandle getter = MethodHandles.lookup().findGetter(Visibility.class, "version", long.class);
        assertThat(MethodHandles.lookup().revealDirect(getter).getName()).isEqualTo("version");
    }

    @Test
    void loopWithAnotherExitInItsLambda() throws Exception {
        loopWhileFlagIsSet(() -> isReady || sum >= 20_000, this::work);
    }

    @Test
    void readAfterSleep() throws Exception {
        started(() -> isReady = true);
        Thread.sleep(1);
        assertThat(isReady).isTrue();
    }

    @Test
    void readAfterStateOfThread() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        Thread writer = started(() -> {
            isReady = true;
            Uninterruptibles.awaitUninterruptibly(end);
        });
        while (writer.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
        assertThat(isReady).isTrue();
        end.countDown();
    }

    @Test
    void writeOfTheJdk() throws Exception {
        int[] cells = new int[1];
        Concurrently.run(() -> cells[0] = 1, () -> {
            Arrays.fill(cells, 2);
            assertThat(cells[0]).isPositive();
        });
    }

    @Test
    void equalWriteOfTheJdk() throws Exception {
        int[] cells = new int[2];
        Concurrently.run(() -> cells[0] = 1, () -> {
            Arrays.fill(cells, 1);
            assertThat(cells[0]).isOne();
        });
        Concurrently.run(() -> cells[1] = 2, () -> {
            System.arraycopy(new int[] {2}, 0, cells, 1, 1);
            assertThat(cells[1]).isEqualTo(2);
        });
    }

    @Test
    void overwrittenObjectIsCollected() throws Exception {
        held = new Object();
        WeakReference<Object> reference = new WeakReference<>(held);
        started(() -> held = null).join();
        System.gc();
        assertThat(reference.get()).isNull();
    }

    @Test
    void messageOfNullPointerException() throws Exception {
        started(() -> {}).join();
        assertThatThrownBy(() -> sum = absent.length()).hasMessageContaining("Visibility.absent");
        assertThatThrownBy(() -> box.value = 1).hasMessageContaining("this.box");
    }
}
