package dev.ariadne.sim.machine;

import static com.google.common.base.Verify.verify;
import static dev.ariadne.sim.thread.SimThread.simulate;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.hook.thread.Continuations;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The ways in which a simulated thread can meet a real thread. Each constant forces its situation, so no test depends on timing. */
public enum Contention {
    NONE {
        @Override
        void meet() {}
    },

    /** Another thread is allocating the table of a map. */
    MAP_INITIALIZATION {
        @Override
        void meet() {
            Map<String, String> map = new ConcurrentHashMap<>();
            set(map, "sizeCtl", -1);
            whileCallerIsIn("initTable", () -> {}, () -> set(map, "sizeCtl", 0), () -> map.put("key", "value"));
        }
    },

    /** Threads have contended for the size of a map, so the map counts in cells that it chooses at random. */
    MAP_SIZE {
        @Override
        void meet() {
            Map<String, String> map = new ConcurrentHashMap<>();
            set(
                    map,
                    "counterCells",
                    Array.newInstance(field("counterCells").getType().getComponentType(), 2));
            map.put("key", "value");
        }
    },

    /** Code outside the simulation, such as a static initializer of the JDK, uses random numbers on a simulated thread. */
    UNSIMULATED_RANDOM_NUMBERS {
        @Override
        void meet() {
            simulate(() -> ThreadLocalRandom.current().nextLong());
            simulate(() ->
                    new ConcurrentSkipListSet<>(IntStream.range(0, 100).boxed().toList()));
        }
    },

    /** A real thread holds a lock. */
    LOCK {
        @Override
        void meet() {
            Lock lock = new ReentrantLock();
            whileCallerIsIn("rest", lock::lock, lock::unlock, lock::lock);
        }
    },

    FAIR_LOCK {
        @Override
        void meet() {
            Lock lock = new ReentrantLock(true);
            whileCallerIsIn("rest", lock::lock, lock::unlock, lock::lock);
        }
    },

    LOCK_WITH_TIMEOUT {
        @Override
        void meet() {
            Lock lock = new ReentrantLock();
            whileCallerIsIn("rest", lock::lock, lock::unlock, () -> lockWithTimeout(lock));
        }
    },

    /** A real thread holds a write lock, and the simulated thread acquires the read lock or the write lock in every way. */
    WRITE_LOCK {
        @Override
        void meet() {
            List<Consumer<Lock>> ways = List.of(Lock::lock, Contention::lockInterruptibly, Contention::lockWithTimeout);
            for (Consumer<Lock> way : ways) {
                ReadWriteLock lock = new ReentrantReadWriteLock();
                for (Lock wanted : List.of(lock.readLock(), lock.writeLock())) {
                    whileCallerIsIn("rest", lock.writeLock()::lock, lock.writeLock()::unlock, () -> way.accept(wanted));
                    wanted.unlock();
                }
            }
        }
    },

    /** Code outside the simulation waits for a real thread, which then unparks the simulated thread. */
    UNSIMULATED_WAIT {
        @Override
        void meet() {
            CompletableFuture<String> future = new CompletableFuture<>();
            whileCallerIsIn("rest", () -> {}, () -> future.complete(""), () -> simulate(future::join));
        }
    };

    /** The caller must be seen waiting this many times, so that it has retried at least once. */
    private static final int SIGHTINGS = 50;

    static volatile Contention selected = NONE;

    /** Causes the selected contention on the current simulated thread. */
    public static void cause() {
        selected.meet();
    }

    abstract void meet();

    /** Runs {@code take} on a real thread, and then {@code call} on this thread. The real thread runs {@code release} once the call waits in the method. */
    private static void whileCallerIsIn(String method, Runnable take, Runnable release, Runnable call) {
        Thread other = simulate(() -> {
            Thread caller = Continuations.carrier();
            CompletableFuture<String> taken = new CompletableFuture<>();
            Thread thread = new Thread(() -> {
                take.run();
                taken.complete("");
                for (int seen = 0; seen < SIGHTINGS; ) {
                    seen += isIn(caller, method) ? 1 : 0;
                }
                release.run();
            });
            thread.setContextClassLoader(null); // it does not belong to the test
            thread.setDaemon(true);
            thread.start();
            while (!taken.isDone()) {
                Thread.onSpinWait();
            }
            return thread;
        });
        call.run();
        simulate(() -> Uninterruptibles.joinUninterruptibly(other));
    }

    private static void lockInterruptibly(Lock lock) {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void lockWithTimeout(Lock lock) {
        try {
            verify(lock.tryLock(1, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isIn(Thread thread, String method) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    private static void set(Map<?, ?> map, String name, Object value) {
        try {
            field(name).set(map, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(String name) {
        return simulate(() -> {
            try {
                Field field = ConcurrentHashMap.class.getDeclaredField(name);
                // The agent has opened java.lang, which lets this class open any other package of the JDK.
                var addOpens = Module.class.getDeclaredMethod("implAddOpens", String.class, Module.class);
                addOpens.setAccessible(true);
                addOpens.invoke(Object.class.getModule(), "java.util.concurrent", Contention.class.getModule());
                field.setAccessible(true);
                return field;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
