package dev.ariadne.sim.hook;

import jdk.internal.misc.VM;

/** Clocks. */
public final class TimeHooks {
    private static final long SECOND = 1_000_000_000;

    private TimeHooks() {}

    public static long nanoTime() {
        Guest guest = Guest.current();
        return guest == null ? System.nanoTime() : guest.nanoTime();
    }

    public static long currentTimeMillis() {
        Guest guest = Guest.current();
        return guest == null ? System.currentTimeMillis() : Math.floorDiv(guest.epochNanos(), 1_000_000L);
    }

    /** Returns the nanoseconds since the given second of the epoch, for {@code java.time}. */
    public static long getNanoTimeAdjustment(long offsetSeconds) {
        Guest guest = Guest.current();
        return guest == null ? VM.getNanoTimeAdjustment(offsetSeconds) : guest.epochNanos() - offsetSeconds * SECOND;
    }
}
