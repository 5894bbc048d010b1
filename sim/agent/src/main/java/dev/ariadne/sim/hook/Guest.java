package dev.ariadne.sim.hook;

import java.io.PrintStream;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * A simulated thread, as instrumented code meets it. It hangs on its {@link Thread}, in the field of the lock that the JDK takes for
 * interrupts, so that one look tells whether a thread is simulated.
 */
public abstract class Guest {
    static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long LOCK = lockOffset();
    private static final long INTERRUPTED = UNSAFE.objectFieldOffset(Thread.class, "interrupted");

    /** Set while the simulation's own code runs on this thread: then hooks leave calls alone. */
    public boolean inside;

    /** How many pieces of such code are under way on this thread, and whether the simulation's own code was when the first began. */
    private int outside;

    private boolean wasInside;

    /** What monitors of the JDK lock in the place of objects that are locked in the simulation. */
    final Object standIn = new Object();

    /** The {@code java.util.concurrent} locks that this thread owns, maintained by the management hooks. */
    @Nullable
    Object ownedLocks;

    private static long lockOffset() {
        for (Field field : Thread.class.getDeclaredFields()) {
            if (field.getName().equals("blockerLock") || field.getName().equals("interruptLock")) {
                return UNSAFE.objectFieldOffset(field);
            }
        }
        throw new IllegalStateException("java.lang.Thread has no lock for interrupts on JDK " + Runtime.version());
    }

    /** Makes this guest the one behind a thread. */
    public final void settle(Thread thread) {
        if (!ThreadHooks.isNumbered(thread)) {
            ThreadHooks.number(thread, 1 + next(Series.THREAD_ID));
        }
        if (UNSAFE.getBoolean(thread, INTERRUPTED)) { // the thread was interrupted before it was started
            UNSAFE.putBoolean(thread, INTERRUPTED, false);
            interrupt();
        }
        UNSAFE.putReferenceVolatile(thread, LOCK, this);
    }

    /** The guest behind a thread; null if it is not simulated. */
    public static @Nullable Guest of(Thread thread) {
        return UNSAFE.getReference(Objects.requireNonNull(thread), LOCK) instanceof Guest guest ? guest : null;
    }

    /** The guest whose code is running; null on other threads, and while the simulation's own code runs on its thread. */
    public static @Nullable Guest current() {
        return UNSAFE.getReference(Thread.currentThread(), LOCK) instanceof Guest guest && !guest.inside ? guest : null;
    }

    /**
     * Before code of the JDK that has nothing to do with the simulation, such as a static initialiser: what it sets up is there for the whole
     * JVM, whichever run happens to need it first.
     */
    public static void beginOutside() {
        Guest guest = of(Thread.currentThread());
        if (guest != null && guest.outside++ == 0) {
            guest.wasInside = guest.inside;
            guest.inside = true;
        }
    }

    public static void endOutside() {
        Guest guest = of(Thread.currentThread());
        if (guest != null && guest.outside > 0 && --guest.outside == 0) {
            guest.inside = guest.wasInside;
        }
    }

    /** Whether this thread is between {@link #beginOutside} and {@link #endOutside}. */
    final boolean isOutside() {
        return outside > 0;
    }

    /** Whether the current thread is simulated and runs the program's code. */
    public static boolean isHere() {
        return current() != null;
    }

    // Threads.

    /** Hears that this guest starts a thread, which then begins in {@link #begin}. */
    public abstract void starts(Thread thread);

    /** Adds a parked real thread to this process. The thread then calls {@link #begin}; see {@link TestThreads}. */
    public abstract void adopt(Thread thread);

    /** Waits on the new thread itself until it may run. */
    public abstract void begin();

    /** Hears on the thread itself that its code is over, and that only the JDK tidies up after it. */
    public abstract void ending();

    /** Hears on the thread itself that it has ended. */
    public abstract void end();

    /** Hears what the thread did not catch. Returns whether the program's own handlers are to hear of it. */
    public abstract boolean uncaught(Throwable thrown);

    /** Whether no thread of the JVM is behind it, but a {@linkplain Continuations continuation}. */
    public abstract boolean isCarried();

    /** Where it is. */
    public abstract StackTraceElement[] stackTrace();

    public abstract boolean isAlive();

    /** Returns whether the process has ended, so that this thread is only unwinding its stack. */
    public abstract boolean isKilled();

    public abstract Thread.State state();

    /** The threads of the process that are alive. */
    public abstract List<Thread> threads();

    public abstract void join(Guest other, long nanos) throws InterruptedException;

    /** @param nanos how long at most; 0 for ever */
    public abstract void park(long nanos);

    /** Parks until a time of the wall clock. */
    public abstract void parkUntil(long epochMillis);

    public abstract void unpark();

    public abstract void sleep(long nanos) throws InterruptedException;

    public abstract void yieldNow();

    /** A place at which another thread may be chosen to go on. */
    public abstract void point();

    /** Hears that a loop has gone round so often that time must have passed. */
    public abstract void turns();

    public abstract void interrupt();

    public abstract boolean isInterrupted();

    public abstract boolean clearInterrupt();

    // Monitors.

    public abstract void enter(Object monitor);

    public abstract void leave(Object monitor);

    /** Enters a monitor of the JDK, for which threads of all machines may meet. */
    public abstract void enterShared(Object monitor);

    /** Hears that the JVM has entered such a monitor for the current thread, which was not asked whether it may. */
    public abstract void entered(Object monitor);

    public abstract void leaveShared(Object monitor);

    public abstract boolean holds(Object monitor);

    /** @param nanos how long at most; 0 for ever */
    public abstract void await(Object monitor, long nanos) throws InterruptedException;

    public abstract void notify(Object monitor, boolean all);

    // Time and chance.

    public abstract long nanoTime();

    /** The wall clock, in nanoseconds since the epoch. */
    public abstract long epochNanos();

    /** The next value that this thread draws. */
    public abstract long draw();

    /** The next identity hash for objects of a kind, which has a hash itself. */
    public abstract int drawHash(int kind);

    /** A value that is the same in all of the run. */
    public abstract long salt();

    // The machine.

    /** The next number of a series of the machine, from 0 on, such as those that end up in names of threads. */
    public abstract int next(Series series);

    public abstract int processors();

    /** The number of the process. */
    public abstract long processId();

    /** Where a task goes that names no executor. */
    public abstract ForkJoinPool commonPool();

    /** Where a task waits that is to be done later. */
    public abstract ScheduledThreadPoolExecutor delayer();

    /** Ends the machine's process. Never returns. */
    public abstract void exit(int status, boolean runsHooks);

    public abstract void addShutdownHook(Thread hook);

    public abstract boolean removeShutdownHook(Thread hook);

    /** Fails the run because of a call that is not simulated, and suggests a general remedy. Never returns. */
    public abstract Error refuse(String call);

    /**
     * Fails the run because of a call that is not simulated. Never returns.
     *
     * @param call the call, with the file or other resource involved; the message adds the calling source line and its library
     * @param remedy one or more full sentences that tell the user what to do
     */
    public abstract Error refuse(String call, String remedy);

    /** Adds a warning, prefixed with the machine's name, to the run's report. Warnings do not affect the run's hash. */
    public abstract void warn(String warning);

    /** Returns the class loader of the program, which is the system class loader of the process. */
    public abstract ClassLoader systemLoader();

    /** Returns an object whose identity stands for the process. It references nothing, so keeping it does not retain the process. */
    public abstract Object process();

    /** The machine's network. */
    public abstract NetCalls net();

    /** The machine's files. */
    public abstract FileCalls files();

    /** What the machine has in static fields of the JDK of which each has its own. */
    public abstract Map<String, @Nullable Object> statics();

    /** The management beans of the machine, of which {@code java.management} knows the type. */
    public abstract Object beans();

    /** What the machine has in the place of the JVM's own object. */
    public abstract Properties properties();

    public abstract void properties(@Nullable Properties replaced);

    public abstract Map<String, String> environment();

    /** Standard output, or that for errors. */
    public abstract PrintStream output(boolean isError);

    public abstract void output(boolean isError, PrintStream replaced);

    // Diagnostics.

    /** Reports that a future has stored the exception of its task. */
    public abstract void captured(Throwable thrown);

    /** Reports that the program has retrieved the exception of a task from its future. */
    public abstract void retrieved(Throwable thrown);

    /** Returns the thread group "main" of the process. */
    public abstract ThreadGroup mainGroup();

    /** Adds a line to the trace without affecting the hash. */
    public abstract void note(String kind, String text);

    /** Returns the main class of the process, followed by its arguments. */
    public abstract List<String> command();

    /** Returns the native libraries and functions that the test has allowed on this machine. */
    public abstract List<String> allowedNativeCode();

    /** Returns the object whose monitor this thread waits to enter or waits on, or null. */
    public abstract @Nullable Object awaitedMonitor();

    /** Returns the objects whose monitors this thread holds, outermost first. */
    public abstract List<Object> heldMonitors();

    /** Returns how often this thread has waited to enter a monitor. */
    public abstract long blockedCount();

    /** Returns how long this thread has waited to enter monitors. */
    public abstract long blockedNanos();

    /** Returns how often this thread has waited, parked, slept or joined. */
    public abstract long waitedCount();

    /** Returns how long this thread has waited, parked, slept or joined. */
    public abstract long waitedNanos();

    /** Returns the simulated processor time of this thread. */
    public abstract long cpuNanos();

    /** Returns the simulated processor time of all threads of the process, including ended ones. */
    public abstract long processCpuNanos();

    /** Returns how many threads the process has started. */
    public abstract long startedThreads();

    /** Returns the highest number of live threads since the start or the last reset. */
    public abstract int peakThreads();

    /** Sets the peak to the current number of live threads. */
    public abstract void resetPeakThreads();

    /** Returns the time since the process started. This does not count as reading a clock. */
    public abstract long uptimeNanos();

    /** Returns the wall-clock time at which the process started. */
    public abstract long startEpochMillis();

    /** The numbers that the JDK counts for all threads together. */
    public enum Series {
        THREAD_ID,
        THREAD_NAME,
        POOL,
        FORK_JOIN_POOL,
        LOG_RECORD
    }
}
