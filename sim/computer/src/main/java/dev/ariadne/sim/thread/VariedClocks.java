package dev.ariadne.sim.thread;

import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.Variations;
import java.util.OptionalLong;

/** Applies the {@linkplain Variation variations} of clocks and timers to one process. Times are nanoseconds. */
final class VariedClocks {
    /** The resolution of the clocks on Windows, and on Linux under Hyper-V. */
    private static final long RESOLUTION = 100;

    /** The default timer slack of Linux. */
    private static final long SLACK = 50_000;

    /** A few threads must also wait for a processor, for up to this time. */
    private static final long LATENESS_MAX = 2_000_000;

    private static final double BUSY_PROBABILITY = 0.05;

    private final long origin;
    private final boolean isCoarse;
    private final boolean areTimersLate;
    private final ThreadedHost host;

    /**
     * Selects the variations of a process.
     *
     * @param isUnderTest false for Ariadne's own programs, which provide the clocks of native servers
     * @param mayDelayThreads false if the test has turned the holds off, so that it can measure exact times
     */
    VariedClocks(ThreadedHost host, boolean isUnderTest, boolean mayDelayThreads) {
        Variations variations = host.world().variations();
        OptionalLong reboot = host.rebootedAt();
        origin = isUnderTest && reboot.isPresent() && variations.use(Variation.UPTIME) ? reboot.getAsLong() : 0;
        isCoarse = isUnderTest && variations.use(Variation.COARSE_CLOCKS);
        areTimersLate = isUnderTest && mayDelayThreads && variations.use(Variation.LATE_TIMERS);
        this.host = host;
    }

    /** Returns the value that the program gets for an exact reading of a clock. */
    long shown(long reading, boolean isWallClock) {
        long value = isWallClock ? reading : reading - origin;
        return isCoarse ? value - Math.floorMod(value, RESOLUTION) : value;
    }

    /** Returns the time after which a wait with the given timeout actually ends. */
    long delayed(long timeout) {
        if (!areTimersLate || timeout <= 0 || timeout > Long.MAX_VALUE / 4) {
            return timeout;
        }
        // Timers with equal deadlines still end together, because their threads could otherwise not race.
        Draws lateness = host.world().draws("thread.timer-lateness", host.id(), (host.now() + timeout) / SLACK);
        return timeout + lateness.nextLong(SLACK, lateness.chance(BUSY_PROBABILITY) ? LATENESS_MAX : 2 * SLACK);
    }
}
