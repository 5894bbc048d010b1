package dev.ariadne.sim.hook;

import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Lets one real thread wait for another, bypassing all hooks. The actions of a thread before {@link #give} happen before the return from {@link
 * #take()}.
 */
public final class Baton {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long STATE = UNSAFE.objectFieldOffset(Baton.class, "state");
    private static final Object GIVEN = new Object();

    /** {@link #GIVEN}, or the monitor on which the receiving thread waits, or null if that thread parks or is not waiting. */
    private volatile @Nullable Object state;

    /** Parks the real thread for at most 0.1 ms. */
    public static void rest() {
        UNSAFE.park(false, 100_000L);
    }

    /** Gives the baton to a thread, which takes it now or later. */
    public void give(Thread thread) {
        Object monitor = UNSAFE.compareAndExchangeReference(this, STATE, null, GIVEN);
        if (monitor == null || monitor == GIVEN) {
            UNSAFE.unpark(thread);
            return;
        }
        // The receiver must not continue before this block has ended. It could keep the monitor across its next wait,
        // and this thread would then be blocked here.
        synchronized (monitor) {
            state = GIVEN;
            monitor.notifyAll();
        }
    }

    /**
     * Waits for the baton. Returns false, and keeps the interrupt status, if the waiting thread is not simulated and is interrupted before the baton
     * arrives.
     */
    public boolean take() {
        while (state != GIVEN) {
            Thread thread = Thread.currentThread();
            if (Guest.of(thread) == null && thread.isInterrupted()) {
                return false;
            }
            UNSAFE.park(false, 0L);
        }
        state = null;
        return true;
    }

    /** Waits for the baton, and releases a real monitor of the current thread during the wait. */
    public void takeWithout(Object monitor) {
        UNSAFE.compareAndSetReference(this, STATE, null, monitor);
        while (state != GIVEN) {
            try {
                monitor.wait();
            } catch (InterruptedException e) {
                throw new AssertionError("a simulated thread was interrupted for real", e);
            }
        }
        state = null;
    }

    /** Waits for the baton with a timeout in real time. Returns whether the baton was given. */
    public boolean take(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; state != GIVEN && left > 0; left = end - System.nanoTime()) {
            UNSAFE.park(false, Math.min(left, 10_000_000L)); // returns at once if the thread is interrupted
        }
        if (state != GIVEN) {
            return false; // a baton that arrives now is left for the next call
        }
        state = null;
        return true;
    }
}
