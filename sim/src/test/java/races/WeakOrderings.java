package races;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.AtomicDouble;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.workload.Concurrently;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Tests of access modes, of libraries and of the JDK's synchronization, for {@link StaleReadTest}. The first ones must fail, and the others must pass. */
@OnMachine
@EnabledIf(Launches.IS_LAUNCHED)
@SuppressWarnings({"ThreadPriorityCheck", "DoubleCheckedLocking"})
class WeakOrderings {
    private static final ThreadLocal<Integer> NUMBER = new ThreadLocal<>();

    private static final class Box {
        int value;

        static Box filled() {
            Box box = new Box();
            box.value = 8;
            return box;
        }
    }

    private static final class Gate {
        volatile boolean isOpen = true; // cause: volatileOfUnsafeObject write
    }

    private static final class Limits {
        final int[] values;

        Limits() {
            values = null;
        }
    }

    private static final class First {
        static final int THREAD = NUMBER.get();
    }

    private static final class Boxes extends ClassValue<Box> {
        @Override
        protected Box computeValue(Class<?> type) {
            return Box.filled();
        }
    }

    private final AtomicBoolean isAsleep = new AtomicBoolean();
    private final AtomicBoolean hasWork = new AtomicBoolean();
    private final boolean[] notices = new boolean[2];
    private volatile int state;
    private int data;
    private Map<String, Integer> rates;
    private Multiset<String> names;
    private Gate gate;
    private Limits limits;
    private Object held;

    private void produce() {
        hasWork.set(true);
        notices[1] = isAsleep.get(); // cause: lazySet read
    }

    private void assertNoticed() {
        assertThat(notices).contains(true);
    }

    private void fallAsleep() {
        isAsleep.lazySet(true); // cause: lazySet write
        notices[0] = hasWork.get();
    }

    @Test
    void lazySet() throws Exception {
        Concurrently.run(this::fallAsleep, this::produce);
        assertNoticed();
    }

    /** Only a hold before the second update lets the other thread miss the first one. */
    @Test
    void lazySetBeforeLaterUpdate() throws Exception {
        AtomicInteger rounds = new AtomicInteger();
        Concurrently.run(
                () -> {
                    fallAsleep();
                    rounds.incrementAndGet();
                },
                this::produce);
        assertNoticed();
    }

    @Test
    void lazySetThroughReflection() throws Exception {
        Method first = WeakOrderings.class.getDeclaredMethod("fallAsleep");
        Method second = WeakOrderings.class.getDeclaredMethod("produce");
        Concurrently.run(() -> first.invoke(this), () -> second.invoke(this));
        assertNoticed();
    }

    @Test
    void lazySetOfLibrary() throws Exception {
        AtomicDouble level = new AtomicDouble();
        Concurrently.run(
                () -> {
                    level.lazySet(1);
                    notices[0] = hasWork.get();
                },
                () -> {
                    hasWork.set(true);
                    notices[1] = level.get() > 0;
                });
        assertNoticed();
    }

    @Test
    void opaqueFlag() throws Exception {
        Concurrently.run(
                () -> {
                    data = 1; // cause: opaqueFlag write
                    hasWork.setOpaque(true); // cause: opaqueFlag signal
                },
                () -> assertThat(hasWork.getAcquire() ? data : 1).isOne()); // cause: opaqueFlag read
    }

    @Test
    void lostWrite() throws Exception {
        Concurrently.run(
                () -> {
                    data = 1; // cause: lostWrite write
                    hasWork.setOpaque(true);
                },
                () -> {
                    if (hasWork.get()) {
                        data = 2; // cause: lostWrite read
                        notices[0] = true;
                    }
                });
        assertThat(notices[0] ? data : 2).isEqualTo(2);
    }

    /** The second read does not depend on the reference that the first one returns. */
    @Test
    void slotsOfOneArray() throws Exception {
        VarHandle slot = MethodHandles.arrayElementVarHandle(String[].class);
        String[] slots = new String[2];
        Concurrently.run(
                () -> {
                    slot.setVolatile(slots, 0, "first"); // cause: slotsOfOneArray write
                    slot.setVolatile(slots, 1, "second");
                },
                () -> assertThat(slots[1] == null ? "" : slots[0]).isNotNull()); // cause: slotsOfOneArray read
    }

    @Test
    void weakCompareAndSet() throws Exception {
        Concurrently.run(() -> notices[0] = hasWork.weakCompareAndSetVolatile(false, true), () -> {}); // cause: weak
        assertNoticed();
    }

    private int rate() {
        if (rates == null) {
            synchronized (this) {
                if (rates == null) {
                    Map<String, Integer> loaded = new HashMap<>();
                    String key = "TEA".toLowerCase(Locale.ROOT); // the model does not know this call
                    loaded.put(key, 7); // cause: lazyMap write
                    rates = loaded;
                }
            }
        }
        return rates.getOrDefault("tea", 0); // cause: lazyMap read
    }

    @Test
    void lazyMap() throws Exception {
        Concurrently.run(
                () -> assertThat(rate()).isEqualTo(7), () -> assertThat(rate()).isEqualTo(7));
    }

    @Test
    void setBehindFlag() throws Exception {
        Set<String> known = new HashSet<>();
        Concurrently.run(
                () -> {
                    known.add("tea"); // cause: setBehindFlag write
                    data = 1;
                },
                () -> assertThat(data == 0 || known.contains("tea")).isTrue()); // cause: setBehindFlag read
    }

    @Test
    void fieldOfLibrary() throws Exception {
        Concurrently.run(
                () -> {
                    Multiset<String> created = HashMultiset.create();
                    created.add("a");
                    names = created;
                },
                () -> assertThat(names == null ? 1 : names.size()).isOne());
    }

    @Test
    void volatileOfUnsafeObject() throws Exception {
        Thread writer = new Thread(() -> gate = new Gate());
        Thread reader =
                new Thread(() -> notices[0] = gate == null || gate.isOpen); // cause: volatileOfUnsafeObject read
        writer.start();
        reader.start();
        writer.join();
        reader.join();
        assertNoticed();
    }

    // The remaining tests are correct.

    @Test
    void lazySetBeforeFence() throws Exception {
        Concurrently.run(
                () -> {
                    isAsleep.lazySet(true);
                    VarHandle.fullFence();
                    notices[0] = hasWork.get();
                },
                this::produce);
        assertNoticed();
    }

    /** A failed compare-and-set is only a read, but HotSpot makes it a fence. Many queues rely on that. */
    @Test
    void lazySetBeforeFailedUpdate() throws Exception {
        AtomicBoolean isRunning = new AtomicBoolean(true);
        Concurrently.run(
                () -> {
                    hasWork.lazySet(true);
                    notices[0] = isRunning.compareAndSet(false, true);
                },
                () -> {
                    isRunning.set(false);
                    notices[1] = hasWork.get();
                });
        assertNoticed();
    }

    @Test
    void fenceThroughMethodHandle() throws Throwable {
        MethodHandle fence =
                MethodHandles.lookup().findStatic(VarHandle.class, "releaseFence", MethodType.methodType(void.class));
        Concurrently.run(
                () -> {
                    Box box = Box.filled();
                    try {
                        fence.invokeExact();
                    } catch (Throwable e) {
                        throw new IllegalStateException(e);
                    }
                    held = box;
                },
                () -> assertThat(held instanceof Box box ? box.value : 8).isEqualTo(8));
    }

    @Test
    void fenceBeforeWriteOfTheJdk() throws Exception {
        int[] flags = new int[1];
        Concurrently.run(
                () -> {
                    data = 1;
                    VarHandle.releaseFence();
                    Arrays.fill(flags, 1);
                },
                () -> {
                    int flag = flags[0];
                    VarHandle.acquireFence();
                    assertThat(data >= flag).isTrue();
                });
    }

    /** The racy counter must not let the volatile read take effect before the interrupt. */
    @Test
    void interruptBesideRacyCounter() throws Exception {
        AtomicBoolean isDone = new AtomicBoolean();
        Thread first = new Thread(() -> {
            state = 1;
            data++;
            notices[0] = Thread.interrupted();
            while (!isDone.get()) {
                Thread.onSpinWait();
            }
        });
        Thread second = new Thread(() -> {
            data++;
            first.interrupt();
            notices[1] = state == 1;
            isDone.set(true);
        });
        first.start();
        second.start();
        first.join();
        second.join();
        assertNoticed();
    }

    @Test
    void spinOnLazySet() throws Exception {
        Concurrently.run(() -> hasWork.lazySet(true), () -> {
            while (!hasWork.getOpaque()) {
                Thread.onSpinWait();
            }
        });
    }

    @Test
    void weakCompareAndSetInLoop() throws Exception {
        AtomicInteger count = new AtomicInteger();
        Runnable increment = () -> {
            int seen = count.get();
            while (!count.weakCompareAndSetPlain(seen, seen + 1)) {
                seen = count.get();
            }
        };
        Concurrently.run(increment::run, increment::run);
        assertThat(count).hasValue(2);
    }

    @Test
    void lazySetAndFunctionOfAtomic() throws Exception {
        AtomicReference<String> flag = new AtomicReference<>("");
        Concurrently.run(
                () -> {
                    data = 1;
                    flag.lazySet("set");
                },
                () -> assertThat(flag.updateAndGet(same -> same).isEmpty() ? 1 : data)
                        .isOne());
    }

    @Test
    void functionOfUpdater() throws Exception {
        var updater = AtomicIntegerFieldUpdater.newUpdater(WeakOrderings.class, "state");
        Concurrently.run(
                () -> {
                    data = 1;
                    updater.updateAndGet(this, any -> 1);
                },
                () -> assertThat(state == 0 ? 1 : data).isOne());
    }

    @Test
    void taskForBusyCommonPool() throws Exception {
        CountDownLatch hasBegun = new CountDownLatch(1);
        ForkJoinPool.commonPool().execute(() -> {
            hasBegun.countDown();
            Thread.yield();
        });
        hasBegun.await();
        data = 7;
        CompletableFuture<Integer> result = CompletableFuture.supplyAsync(() -> data, ForkJoinPool.commonPool());
        Thread.sleep(1);
        assertThat(result.get()).isEqualTo(7);
    }

    /** A hold inside the future must not come between the report of a volatile read and that read. */
    @Test
    void resultOfFuture() throws Exception {
        FutureTask<Box> future = new FutureTask<>(Box::filled);
        new Thread(future).start();
        assertThat(future.get().value).isEqualTo(8);
    }

    @Test
    void subclassOfClassValue() throws Exception {
        Boxes boxes = new Boxes();
        Runnable check = () -> assertThat(boxes.get(Box.class).value).isEqualTo(8);
        Concurrently.run(check::run, check::run);
    }

    @Test
    void referenceToUnknownMethod() throws Exception {
        Function<Class<?>, Box> boxes = new Boxes()::get;
        Runnable check = () -> assertThat(boxes.apply(Box.class).value).isEqualTo(8);
        Concurrently.run(check::run, check::run);
    }

    @Test
    void ownWriteOfEqualValue() throws Exception {
        VarHandle handle = MethodHandles.lookup().findVarHandle(WeakOrderings.class, "data", int.class);
        Field field = WeakOrderings.class.getDeclaredField("data");
        Concurrently.run(
                () -> data = 1,
                () -> {
                    handle.setOpaque(this, 1);
                    assertThat(data).isOne();
                },
                () -> {
                    field.setInt(this, 1);
                    assertThat(data).isOne();
                });
    }

    @Test
    void primitiveOfInitializedClass() throws Exception {
        Function<Integer, Boolean> propose = number -> {
            NUMBER.set(number);
            notices[number] = true;
            return notices[First.THREAD];
        };
        Concurrently.run(
                () -> assertThat(propose.apply(0)).isTrue(),
                () -> assertThat(propose.apply(1)).isTrue());
    }

    @Test
    void viewsOfOneBuffer() throws Exception {
        VarHandle ints = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());
        ByteBuffer writer = ByteBuffer.allocateDirect(8);
        ByteBuffer reader = writer.duplicate();
        Concurrently.run(
                () -> {
                    data = 1;
                    ints.setRelease(writer, 0, 1);
                },
                () -> assertThat((int) ints.getAcquire(reader, 0) == 1 ? data : 1)
                        .isOne());
    }

    @Test
    void finalFieldSetByReflection() throws Exception {
        Field values = Limits.class.getDeclaredField("values");
        values.setAccessible(true);
        Concurrently.run(
                () -> {
                    Limits created = new Limits();
                    values.set(created, new int[] {3});
                    limits = created;
                },
                () -> assertThat(limits == null ? 3 : limits.values[0]).isEqualTo(3));
    }

    @Test
    void finalFieldOfLibrary() throws Exception {
        Concurrently.run(() -> held = Suppliers.ofInstance(Box.filled()), () -> {
            if (held instanceof Supplier<?> supplier) {
                assertThat(((Box) supplier.get()).value).isEqualTo(8);
            }
        });
    }

    @Test
    void elementThatTheThreadHasSeen() throws Exception {
        List<Integer> numbers = new ArrayList<>(4);
        Concurrently.run(
                () -> numbers.add(1),
                () -> assertThat(numbers.isEmpty() ? 1 : numbers.size()).isOne());
    }

    @Test
    void mapBehindFinalField() throws Exception {
        Concurrently.run(
                () -> {
                    Map<String, Integer> loaded = new HashMap<>();
                    loaded.put("tea", 7);
                    rates = Collections.unmodifiableMap(loaded);
                },
                () -> assertThat(rates == null ? 1 : rates.size()).isOne());
    }

    @Test
    void lambdaInReplacedElement() throws Exception {
        List<IntSupplier> suppliers = new ArrayList<>(List.of(() -> 8));
        Concurrently.run(
                () -> {
                    Box captured = Box.filled();
                    suppliers.set(0, () -> captured.value);
                },
                () -> assertThat(suppliers.get(0).getAsInt()).isEqualTo(8));
    }
}
