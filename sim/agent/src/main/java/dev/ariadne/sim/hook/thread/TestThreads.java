package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ProgramLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the real threads that a test starts outside its machines, such as those of a pool created in {@code @BeforeEach}. When a machine
 * unparks such a thread, the machine adopts it, and the thread is simulated from then on.
 *
 * <p>This class uses no locks of {@code java.util.concurrent}, because those locks call this class.
 */
public final class TestThreads {
    /** How long a thread may stay busy before the simulation proceeds without it. */
    private static final long BUSY_NANOS_MAX = 2_000_000_000;

    private static volatile Entry[] entries = {};

    private TestThreads() {}

    private static final class Entry {
        final Thread thread;

        /** The loader of the run's test classes. */
        final ClassLoader run;

        volatile boolean isParked;
        volatile boolean isClaimed;
        volatile boolean wasBusy;

        Entry(Thread thread, ClassLoader run) {
            this.thread = thread;
            this.run = run;
        }
    }

    /** Called before any thread is started. */
    public static void starts(Thread thread) {
        Thread starter = Thread.currentThread();
        if (Guest.of(starter) != null || Guest.of(thread) != null || thread.getContextClassLoader() == null) {
            return; // a simulated thread, or a carrier of simulated threads
        }
        Entry parent = find(starter);
        ClassLoader run = parent == null ? starter.getContextClassLoader() : parent.run;
        if (run instanceof ProgramLoader) {
            add(new Entry(thread, run));
        }
    }

    /** Parks a real thread. If a machine adopts the thread meanwhile, this method returns only when the machine schedules it. */
    public static void park(Unsafe unsafe, boolean isAbsolute, long time) {
        Entry entry = find(Thread.currentThread());
        if (entry == null) {
            unsafe.park(isAbsolute, time);
            return;
        }
        entry.isParked = true;
        unsafe.park(isAbsolute, time);
        synchronized (entry) {
            entry.isParked = false;
        }
        while (entry.isClaimed) {
            Guest adopted = Guest.of(entry.thread);
            if (adopted != null) {
                adopted.begin();
                return;
            }
            Baton.rest();
        }
    }

    /**
     * Called before a real thread is unparked. Returns whether the current thread's process must adopt that thread. If so, that thread waits until
     * its guest has been attached.
     */
    public static boolean claim(Thread thread) {
        Entry entry = find(thread);
        if (entry == null) {
            return false;
        }
        Guest guest = Guest.current();
        synchronized (entry) {
            boolean adopts = guest != null && entry.isParked && guest.systemLoader() == entry.run;
            entry.isClaimed |= adopts;
            entry.isParked = false;
            return adopts;
        }
    }

    /** Returns whether a test has started the current thread outside its machines. Such a thread can run at the same time as a process. */
    public static boolean includeCurrent() {
        return find(Thread.currentThread()) != null;
    }

    /** Returns whether a process is adopting the thread. Such a thread already has its own stack and needs no continuation. */
    public static boolean isClaimed(Thread thread) {
        Entry entry = find(thread);
        return entry != null && entry.isClaimed;
    }

    /** Waits until the real threads of a run are idle, so that their progress in real time does not affect the simulation. */
    public static void awaitIdle(ClassLoader run) {
        for (Entry entry : entries) {
            if (entry.run == run && !entry.wasBusy) {
                long deadline = System.nanoTime() + BUSY_NANOS_MAX;
                while (!entry.wasBusy && isReal(entry) && !entry.isParked) {
                    entry.wasBusy = System.nanoTime() > deadline || isBlockedInTheJvm(entry.thread);
                    Baton.rest();
                }
            }
        }
    }

    /** Returns whether a thread sleeps, waits on a monitor or does I/O. Such a thread cannot be adopted. */
    private static boolean isBlockedInTheJvm(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        if (stack.length == 0 || !stack[0].isNativeMethod()) {
            return false;
        }
        String method = stack[0].getMethodName();
        return method.startsWith("sleep")
                || method.startsWith("wait")
                || stack[0].getClassName().startsWith("sun.nio.ch.");
    }

    /** Returns the real threads of a run that are active outside the simulation, other than daemon threads. */
    public static List<Thread> active(ClassLoader run) {
        List<Thread> threads = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.run == run && entry.wasBusy && isReal(entry) && !entry.thread.isDaemon()) {
                threads.add(entry.thread);
            }
        }
        return threads;
    }

    /** Stops tracking the threads of a run. */
    public static synchronized void forget(ClassLoader run) {
        List<Entry> kept = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.run != run) {
                kept.add(entry);
            }
        }
        entries = kept.toArray(new Entry[0]);
    }

    private static boolean isReal(Entry entry) {
        return Guest.of(entry.thread) == null && entry.thread.isAlive();
    }

    private static synchronized void add(Entry entry) {
        Entry[] more = Arrays.copyOf(entries, entries.length + 1);
        more[more.length - 1] = entry;
        entries = more;
    }

    private static @Nullable Entry find(Thread thread) {
        for (Entry entry : entries) {
            if (entry.thread == thread) {
                return entry;
            }
        }
        return null;
    }
}
