package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** Simulates how threads start, end, wait for each other and are interrupted. */
public class ThreadHooks {
    private static final long MILLI = 1_000_000;
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    /** The field that holds the channel or selector that an interrupt must wake. Its type is internal to the JDK. */
    private static final Field BLOCKER = blocker();

    private static final Method INTERRUPT = Objects.requireNonNull(methodOfBlocker("interrupt"), "no interrupt");

    /** The method that later JDKs call after an interrupt, or null. */
    private static final @Nullable Method POST_INTERRUPT = methodOfBlocker("postInterrupt");

    /** The offset of the JVM's status of a thread, or -1 if this JDK keeps it in another object. */
    private static final long STATUS =
            Runtime.version().feature() < 19 ? Guest.UNSAFE.objectFieldOffset(Thread.class, "threadStatus") : -1;

    private static final int BLOCKED_ON_MONITOR = 0x400;

    protected ThreadHooks() {}

    private static Field blocker() {
        for (Field field : Thread.class.getDeclaredFields()) {
            if (field.getName().equals("nioBlocker") || field.getName().equals("blocker")) {
                field.setAccessible(true);
                return field;
            }
        }
        throw new IllegalStateException("java.lang.Thread has no nioBlocker on JDK " + Runtime.version());
    }

    private static @Nullable Method methodOfBlocker(String name) {
        for (Method method : BLOCKER.getType().getMethods()) {
            if (method.getName().equals(name)) {
                method.setAccessible(true);
                return method;
            }
        }
        return null;
    }

    // Lifecycle.

    /** Before a thread is started. */
    public static void starts(Thread thread) {
        TestThreads.starts(thread);
        Guest guest = Guest.current();
        if (guest != null && Guest.of(thread) == null) {
            guest.inside = true;
            try {
                guest.starts(thread);
            } finally {
                guest.inside = false;
            }
        }
    }

    /** Before a thread is started in a container that has accepted it. The JDK's own scheduler runs real virtual threads. */
    public static void startsInContainer(Thread thread) {
        if (!thread.getClass().getName().equals("java.lang.VirtualThread")) {
            starts(thread);
        }
    }

    /** At the beginning of every {@code run} of a thread. */
    public static void begins(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest != null && Thread.currentThread() == thread) {
            guest.begin();
        }
    }

    /** At the beginning of {@code Thread.exit}. */
    public static void ending(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest != null && Thread.currentThread() == thread) {
            guest.ending();
        }
    }

    /** At the end of {@code Thread.exit}, the last Java code of a thread. */
    public static void ends(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest != null && Thread.currentThread() == thread) {
            guest.end();
        }
    }

    /** Replaces {@code Thread.dispatchUncaughtException}. Returns false if the original method should run. */
    public static boolean isUncaughtSettled(Thread thread, Throwable thrown) {
        if (thrown instanceof Gone) {
            return true;
        }
        Guest guest = Guest.of(thread);
        return guest != null && !guest.uncaught(thrown);
    }

    /** Returns whether the thread is a virtual thread of a machine. */
    public static boolean isVirtual(Thread thread) {
        return thread.getClass().getName().equals("java.lang.ThreadBuilders$BoundVirtualThread");
    }

    /** Returns false if a real thread is certainly not blocked on a monitor. This is much cheaper than the JVM's management interface. */
    public static boolean mayBeBlockedInJvm(Thread thread) {
        return STATUS < 0 || (Guest.UNSAFE.getIntVolatile(thread, STATUS) & BLOCKED_ON_MONITOR) != 0;
    }

    public static boolean isAlive(Thread thread) {
        Guest guest = Guest.of(thread);
        return guest == null ? thread.isAlive() : guest.isAlive();
    }

    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0);
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        join(thread, millis, 0);
    }

    public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
        Guest guest = Guest.current();
        Guest other = Guest.of(thread);
        if (guest == null) {
            thread.join(millis, nanos);
        } else if (other != null) {
            guest.join(other, nanos(millis, nanos));
        } else {
            nanos(millis, nanos); // validates the arguments
        }
    }

    public static boolean join(Thread thread, Duration time) throws InterruptedException {
        long nanos = nanos(time);
        Guest guest = Guest.current();
        Guest other = Guest.of(thread);
        if (guest == null) {
            thread.join(Math.max(1, time.toMillis()));
            return !thread.isAlive();
        }
        if (other == null) {
            throw new IllegalThreadStateException("Thread not started");
        }
        if (other.isAlive() && nanos > 0) {
            guest.join(other, nanos);
        }
        return !other.isAlive();
    }

    private static long nanos(Duration time) {
        if (time.isNegative()) {
            return 0;
        }
        return time.compareTo(LONGEST) > 0 ? Long.MAX_VALUE : time.toNanos();
    }

    public static long nanos(long millis, int nanos) {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        if (nanos < 0 || nanos >= MILLI) {
            throw new IllegalArgumentException("nanosecond timeout value out of range");
        }
        return millis > Long.MAX_VALUE / MILLI - 1 ? Long.MAX_VALUE : millis * MILLI + nanos;
    }

    /** Replaces {@code Thread.stop}. A thread can stop only itself, because the JVM would throw into the scheduler's code. */
    @SuppressWarnings("removal")
    public static void stop(Thread thread) {
        if (thread == Thread.currentThread()) {
            throw new ThreadDeath();
        }
        rejectIfAlive(thread, "stop");
    }

    public static void suspend(Thread thread) {
        rejectIfAlive(thread, "suspend");
    }

    private static void rejectIfAlive(Thread thread, String method) {
        Guest guest = Guest.current();
        if (guest != null && isAlive(thread)) {
            throw guest.refuse(
                    "java.lang.Thread." + method + " for thread " + thread.getName(),
                    "Interrupt the thread instead; JDK 20 and later do not support this method either.");
        }
    }

    /** Returns the context class loader of threads that do not inherit one. */
    public static ClassLoader systemLoader() {
        Guest guest = Guest.current();
        return guest == null ? ClassLoader.getSystemClassLoader() : guest.systemLoader();
    }

    // Waiting.

    public static void sleep(long millis) throws InterruptedException {
        Guest guest = Guest.current();
        if (guest == null) {
            Thread.sleep(millis);
        } else {
            guest.sleep(nanos(millis, 0));
        }
    }

    public static void sleep(long millis, int nanos) throws InterruptedException {
        Guest guest = Guest.current();
        if (guest == null) {
            Thread.sleep(millis, nanos);
        } else {
            guest.sleep(nanos(millis, nanos));
        }
    }

    public static void sleep(Duration time) throws InterruptedException {
        Guest guest = Guest.current();
        if (time.isNegative()) {
            return;
        }
        if (guest != null) {
            guest.sleep(nanos(time));
        } else {
            Thread.sleep(time.toMillis(), time.toNanosPart() % (int) MILLI);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // the program itself calls yield
    public static void yieldNow() {
        Guest guest = Guest.current();
        if (guest == null) {
            Thread.yield();
        } else {
            guest.yieldNow();
        }
    }

    public static void onSpinWait() {
        Guest guest = Guest.current();
        if (guest == null) {
            Thread.onSpinWait();
        } else {
            guest.yieldNow();
        }
    }

    public static void park(Unsafe unsafe, boolean isAbsolute, long time) {
        Guest guest = Guest.current();
        if (guest == null && Guest.of(Thread.currentThread()) != null) {
            Baton.rest(); // polls, because a wake-up of a simulated thread happens only in the simulation
        } else if (guest == null) {
            TestThreads.park(unsafe, isAbsolute, time);
        } else if (isAbsolute) {
            guest.parkUntil(time);
        } else {
            guest.park(time);
        }
    }

    public static void unpark(Unsafe unsafe, Object thread) {
        Guest guest = Guest.of((Thread) thread);
        if (guest == null) {
            Guest current = Guest.current();
            if (TestThreads.claim((Thread) thread) && current != null) {
                current.adopt((Thread) thread);
            }
            unsafe.unpark(thread);
        } else if (!isProcessReaper(Thread.currentThread())) {
            guest.unpark();
        }
    }

    /**
     * Returns whether the thread is the one with which the JDK reports the exit of a real process. A simulated thread that waits for such a process
     * polls (see {@link #park}). If the reaper unparked it, its next simulated wait would end early, depending on real time.
     */
    private static boolean isProcessReaper(Thread thread) {
        return Guest.of(thread) == null && thread.getName().startsWith("process reaper");
    }

    /** Called before the program uses a class through which threads communicate. */
    public static void point() {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.point();
        }
    }

    // Interrupts. The guest stores the status, because the JVM's flag would prevent the real thread from parking.

    public static boolean isSimulated(Thread thread) {
        return Guest.of(thread) != null;
    }

    public static void interrupt(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest == null) {
            return;
        }
        guest.interrupt();
        if (thread != Thread.currentThread()) {
            try {
                Object blocker = BLOCKER.get(thread);
                if (blocker != null) {
                    INTERRUPT.invoke(blocker, thread);
                    if (POST_INTERRUPT != null) {
                        POST_INTERRUPT.invoke(blocker);
                    }
                }
            } catch (IllegalAccessException | InvocationTargetException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    public static boolean isInterrupted(Thread thread) {
        Guest guest = Guest.of(thread);
        return guest != null && guest.isInterrupted();
    }

    /** Returns and clears the interrupt status of the current thread. */
    public static boolean interrupted() {
        Guest guest = Guest.of(Thread.currentThread());
        return guest != null && !guest.actsAsDriver && guest.clearInterrupt();
    }

    public static boolean isCurrentKilled() {
        Guest guest = Guest.of(Thread.currentThread());
        return guest != null && guest.isKilled();
    }

    public static boolean isCurrentSimulated() {
        return isSimulated(Thread.currentThread());
    }
}
