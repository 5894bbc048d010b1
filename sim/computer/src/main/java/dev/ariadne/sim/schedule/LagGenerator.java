package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.World;

/**
 * Generates holds that last until the sleeping threads have woken up. A test that polls a condition with {@code Thread.sleep} then sees the state at
 * the held site. Holds of a random duration rarely achieve that, because most of them end before the next poll.
 */
public final class LagGenerator implements Strategy {
    /** A thread that sleeps for longer is not expected to be polling. */
    public static final long LONGEST_SLEEP_NANOS = 250_000_000;

    /** Lets the woken threads check their conditions, even if they are held too. */
    private static final long MARGIN_NANOS = 5_000_000;

    /** Bounds the total duration of a run's holds, so that they do not exceed the usual timeouts of tests. */
    private static final long BUDGET_NANOS = 3_000_000_000L;

    private static final int CHOICES_PER_SITE = 4;

    private final World world;
    private final Schedule schedule;

    /** The chance of a hold at the first choice of a site, from 1/2 to 1/16. A lower chance spreads the budget over more of the run. */
    private final double density;

    private long leftNanos = BUDGET_NANOS;

    LagGenerator(World world, Schedule schedule) {
        this.world = world;
        this.schedule = schedule;
        density = 1.0 / (2 << Math.floorMod(world.seed(), 4));
    }

    @Override
    public long atPoint(Pass pass) {
        long sleepNanos = schedule.disturbs() ? pass.remainingShortSleep() : 0;
        return sleepNanos == 0 ? Schedule.NO_HOLD : holdAt(pass.site(), sleepNanos);
    }

    /** @param sleepNanos the time until the sleeping threads have woken up */
    private long holdAt(Site site, long sleepNanos) {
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
