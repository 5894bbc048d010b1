package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.World;

/**
 * Generates holds before file changes, which last until a thread that polls the files has woken up. A file is incomplete for only a few
 * microseconds, so a hold of a random duration rarely lets such a thread see it.
 */
final class FileHoldGenerator implements Strategy {
    /** Gives the woken thread time for some dozen disk calls. */
    private static final long MARGIN_NANOS = 1_000_000;

    /** A hold between two operations is rarer than one inside an operation, because it often lets the poller correct an earlier reading. */
    private static final double CHANCE_BETWEEN_OPERATIONS = 0.2;

    /** The holds may take this many times the longest hold, and one part in {@link #TIME_SHARE} of the simulated time. */
    private static final int INITIAL_HOLDS = 3;

    private static final int TIME_SHARE = 100;

    private final World world;
    private final Schedule schedule;
    private long start;
    private long spentNanos;

    /** Lets these holds last longer than the other holds. */
    long longestNanos;

    FileHoldGenerator(World world, Schedule schedule) {
        this.world = world;
        this.schedule = schedule;
        start = world.now();
    }

    @Override
    public void restart() {
        start = world.now();
        spentNanos = 0;
    }

    @Override
    public long atPoint(Pass pass) {
        return pass.changesFile() && schedule.generatesHolds()
                ? holdAt(
                        pass.site(),
                        pass.previous(),
                        pass.untilFilePoll(),
                        Math.max(schedule.longestHoldNanos(), longestNanos))
                : Schedule.NO_HOLD;
    }

    /** Each hold makes the next one at its site less likely. */
    private long holdAt(Site site, Site previous, long untilPollNanos, long longestNanos) {
        long nanos = untilPollNanos + MARGIN_NANOS;
        double chance = (site == previous ? 1 : CHANCE_BETWEEN_OPERATIONS) / (1 + site.fileHolds * site.fileHolds);
        if (untilPollNanos > longestNanos - MARGIN_NANOS
                || spentNanos + nanos > INITIAL_HOLDS * longestNanos + (world.now() - start) / TIME_SHARE
                || !world.draws("schedule.file-hold", site.machine, site.key, site.passes)
                        .chance(chance)) {
            return Schedule.NO_HOLD;
        }
        site.fileHolds++;
        spentNanos += nanos;
        return nanos;
    }
}
