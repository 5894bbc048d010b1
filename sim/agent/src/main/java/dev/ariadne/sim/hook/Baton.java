package dev.ariadne.sim.hook;

import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Lets one real thread wait for another, bypassing all hooks. The actions of a thread before {@link #give} happen before the return from {@link
 * #take()}.
 */
public final class Baton {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private volatile boolean isGiven;

    /** The monitor on which the receiving thread waits, or null if that thread parks. */
    private volatile @Nullable Object awaitedOn;

    /** Parks the real thread for at most 0.1 ms. */
    public static void rest() {
        UNSAFE.park(false, 100_000L);
    }

    /** Gives the baton to a thread, which takes it now or later. */
    public void give(Thread thread) {
        isGiven = true;
        Object object = awaitedOn;
        if (object == null) {
            UNSAFE.unpark(thread);
        } else {
            synchronized (object) {
                object.notifyAll();
            }
        }
    }

    /**
     * Waits for the baton. Returns false, and keeps the interrupt status, if the waiting thread is not simulated and is interrupted before the baton
     * arrives.
     */
    public boolean take() {
        while (!isGiven) {
            Thread thread = Thread.currentThread();
            if (Guest.of(thread) == null && thread.isInterrupted()) {
                return false;
            }
            UNSAFE.park(false, 0L);
        }
        isGiven = false;
        return true;
    }

    /** Waits for the baton, and releases a real monitor of the current thread during the wait. */
    public void takeWithout(Object monitor) {
        awaitedOn = monitor;
        while (!isGiven) {
            try {
                monitor.wait();
            } catch (InterruptedException e) {
                throw new AssertionError("a simulated thread was interrupted for real", e);
            }
        }
        awaitedOn = null;
        isGiven = false;
    }

    /** Waits for the baton with a timeout in real time. Returns whether the baton was given. */
    public boolean take(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; !isGiven && left > 0; left = end - System.nanoTime()) {
            UNSAFE.park(false, Math.min(left, 10_000_000L)); // returns at once if the thread is interrupted
        }
        if (!isGiven) {
            return false; // a baton that arrives now is left for the next call
        }
        isGiven = false;
        return true;
    }
}
