package dev.ariadne.sim.schedule;

import java.util.function.LongSupplier;

/** Measures the delays that the scheduler has caused, so that the checks do not blame the program for them. Times are simulated nanoseconds. */
public final class HeldTime {
    private final LongSupplier clock;

    /** The length of the union of all holds, including their future parts. */
    private long total;

    private long heldUntil;
    private long stalledUntil = -1;
    private long forcedTimeoutAt = -1;

    HeldTime(LongSupplier clock) {
        this.clock = clock;
    }

    /** Adds a hold that begins now. */
    void add(long nanos, boolean isStall) {
        long end = clock.getAsLong() + nanos;
        total += Math.max(0, end - Math.max(clock.getAsLong(), heldUntil));
        heldUntil = Math.max(heldUntil, end);
        stalledUntil = isStall ? Math.max(stalledUntil, end) : stalledUntil;
    }

    /** Returns the time so far during which at least one thread was held. */
    public long nanos() {
        return total - Math.max(0, heldUntil - clock.getAsLong());
    }

    /** Returns whether a thread was stalled at the given time or later. */
    public boolean hasStalledSince(long time) {
        return stalledUntil >= Math.max(0, time);
    }

    /** Must be called when a wait has timed out, with its duration and the part of it during which threads were held. */
    public void timedOut(long waitNanos, long heldNanos) {
        if (2 * heldNanos > waitNanos) {
            forcedTimeoutAt = clock.getAsLong();
        }
    }

    /** Returns whether holds have used most of a timeout that expired at the given time or later. */
    public boolean hasForcedTimeoutSince(long time) {
        return forcedTimeoutAt >= time;
    }
}
