package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;

/** Receives the iteration counts of a program's loops, so that simulated time passes during long loops. */
public final class LoopHooks {
    /** The number of iterations that take one millisecond. It must be a power of two. */
    public static final int ITERATIONS = 1 << 20;

    /** The number of iterations between two reports of an open loop. It must be a smaller power of two. */
    public static final int OPEN_ITERATIONS = 16;

    private LoopHooks() {}

    /**
     * Is called after every {@link #OPEN_ITERATIONS} iterations of a loop that may be waiting for another thread.
     *
     * @param total the iterations since the method was called, as an unsigned number
     */
    public static void open(int total) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.iterated(OPEN_ITERATIONS, Integer.toUnsignedLong(total));
            if (total % ITERATIONS == 0) {
                guest.turns();
            }
        }
    }

    /** Replaces {@link #open} in a flag loop of the user's code. */
    public static void onFlag(int total) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.iteratedOnFlag(OPEN_ITERATIONS);
        }
        open(total);
    }

    /** Replaces {@link #open} in a loop of the user's code that is a flag loop unless one of its callbacks ends it. */
    public static void withCallbacks(int total) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.iteratedWithCallbacks(OPEN_ITERATIONS, Integer.toUnsignedLong(total));
        }
        open(total);
    }

    /** Reports a call of a mock. Mockito is shared, so its code has no switch points that show how long the call takes. */
    public static void callsMock(Object handler) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.callsMock();
        }
    }
}
