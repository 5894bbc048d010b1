package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import org.jspecify.annotations.Nullable;

/**
 * Receives the iteration counts of a program's loops, so that simulated time passes during long loops. If a report returns true, the loop passes each of
 * its locals to {@code local}, and then calls {@link #sampled}.
 */
public final class LoopHooks {
    /** The number of iterations that take one millisecond. It must be a power of two. */
    public static final int ITERATIONS = 1 << 20;

    /** The number of iterations between two reports of an open loop. It must be a smaller power of two. */
    public static final int OPEN_ITERATIONS = 16;

    /** The same for a bounded loop. */
    public static final int BOUNDED_ITERATIONS = 1_024;

    private LoopHooks() {}

    /**
     * Is called after every {@link #OPEN_ITERATIONS} iterations of a loop that may be waiting for another thread.
     *
     * @param total the iterations since the method was called, as an unsigned number
     * @param method a hash that distinguishes the loop's counter from those of the methods that the loop calls
     */
    public static boolean open(int total, int method) {
        Guest guest = Guest.current();
        return guest != null && finish(guest, total, guest.iterated(Integer.toUnsignedLong(total), method));
    }

    /** Replaces {@link #open} in a flag loop of the user's code. */
    public static boolean onFlag(int total, int method) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.iteratedOnFlag(OPEN_ITERATIONS);
        }
        return open(total, method);
    }

    /** Replaces {@link #open} in a loop of the user's code that is a flag loop unless one of its callbacks ends it. */
    public static boolean withCallbacks(int total, int method) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.iteratedWithCallbacks(OPEN_ITERATIONS, Integer.toUnsignedLong(total));
        }
        return open(total, method);
    }

    /** Like {@link #open}, after every {@link #BOUNDED_ITERATIONS} iterations of a bounded loop. */
    public static boolean bounded(int total, int method) {
        Guest guest = Guest.current();
        return guest != null && finish(guest, total, guest.iteratedBounded(Integer.toUnsignedLong(total), method));
    }

    private static boolean finish(Guest guest, int total, boolean wantsLocals) {
        if (total % ITERATIONS == 0) {
            guest.turns();
        }
        return wantsLocals;
    }

    public static void local(@Nullable Object value, int slot) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.loopHolds(slot, 0, value);
        }
    }

    public static void local(long value, int slot) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.loopHolds(slot, value, null);
        }
    }

    public static void local(int value, int slot) {
        local((long) value, slot);
    }

    public static void local(double value, int slot) {
        local(Double.doubleToLongBits(value), slot);
    }

    public static void local(float value, int slot) {
        local((double) value, slot);
    }

    /**
     * @param jump the number of the loop's first backward jump in its method
     * @param locals the number of the method's own locals
     */
    public static void sampled(int jump, int locals) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.loopSampled(jump, locals);
        }
    }

    /** Reports a call of a mock. Mockito is shared, so its code has no switch points that show how long the call takes. */
    public static void callsMock(Object handler) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.callsMock();
        }
    }
}
