package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Draws;
import java.util.stream.LongStream;

/**
 * A generated hold that lasts until a timer of the process has fired and run. An executor waits only for its earliest task, so a stall often continues
 * to a further timer. A plan stores the whole stall as one hold.
 */
final class Stall {
    /** The time that a timer's task gets to run. */
    private static final long MARGIN_NANOS = 1_000_000;

    private static final double CONTINUATION_CHANCE = 0.5;

    private final Draws draws;
    private final long limitNanos;
    private long nanos;

    Stall(Draws draws, long limitNanos) {
        this.draws = draws;
        this.limitNanos = limitNanos;
    }

    /**
     * Returns the duration of the next part of this stall, or {@link Schedule#NO_HOLD} if the stall ends.
     *
     * @param timers the nanoseconds until each timer of the process fires
     */
    long nextPart(LongStream timers) {
        long[] reachable = timers.filter(left -> left > 0 && left <= limitNanos - nanos - MARGIN_NANOS)
                .toArray();
        if (reachable.length == 0 || (nanos > 0 && !draws.chance(CONTINUATION_CHANCE))) {
            return Schedule.NO_HOLD;
        }
        long part = reachable[draws.nextInt(reachable.length)] + MARGIN_NANOS;
        nanos += part;
        return part;
    }
}
