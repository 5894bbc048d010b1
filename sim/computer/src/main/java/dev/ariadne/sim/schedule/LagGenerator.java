package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.World;

/**
 * Generates holds that last until the sleeping threads have woken up. A test that polls a condition with {@code Thread.sleep} then sees the state at
 * the held site. Holds of a random duration rarely achieve that, because most of them end before the next poll.
 */
public final class LagGenerator {
    /** A thread that sleeps for longer is not expected to be polling. */
    public static final long LONGEST_SLEEP_NANOS = 250_000_000;

    /** Lets the woken threads check their conditions, even if they are held too. */
    private static final long MARGIN_NANOS = 5_000_000;

    /** Bounds the total duration of a run's holds, so that they do not exceed the usual timeouts of tests. */
    private static final long BUDGET_NANOS = 3_000_000_000L;

    private static final int CHOICES_PER_SITE = 4;

    private final World world;

    /** The chance of a hold at the first choice of a site, from 1/2 to 1/16. A lower chance spreads the budget over more of the run. */
    private final double density;

    private long leftNanos = BUDGET_NANOS;

    LagGenerator(World world) {
        this.world = world;
        density = 1.0 / (2 << Math.floorMod(world.seed(), 4));
    }

    /**
     * Returns how long the thread that passes a site is held, or {@link Schedule#NO_HOLD}.
     *
     * @param sleepNanos the time until the sleeping threads have woken up
     */
    long holdAt(Site site, long sleepNanos) {
        long nanos = sleepNanos + MARGIN_NANOS;
        if (!site.isOwn || site.lagChoices == CHOICES_PER_SITE || nanos > leftNanos) {
            return Schedule.NO_HOLD;
        }
        site.lagChoices++;
        if (!world.draws("schedule.lag", site.machine, site.key, site.lagChoices)
                .chance(density / site.lagChoices)) {
            return Schedule.NO_HOLD;
        }
        leftNanos -= nanos;
        return nanos;
    }
}
