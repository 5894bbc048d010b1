package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.RandomFault.any;

import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.List;

/**
 * Chooses the rate and the durations of the {@link Adversary}'s faults, within the limits of the test. Times are nanoseconds.
 *
 * <p>Each fault postpones the next one by a random interval. A follow-up takes a fault that would have been due later in the window, so a run has as
 * many faults as {@link Faults#every} requests.
 */
final class FaultPace {
    /** The bounds of the number of faults in a window without a requested rate. More faults find more bugs in a run, but take longer to shrink. */
    private static final int FAULTS_MIN = 12;

    private static final int FAULTS_MAX = 128;

    /** The most faults of a {@link MovingOutage}. Half of them only end an outage. With 128, about a quarter as many seeds fail. */
    private static final int MOVING_FAULTS_MAX = 512;

    /** A healthy link has such delays too. With much shorter ones, the programs would exchange many more messages during the fault. */
    private static final long HEALTHY_DELAY = 1_000_000;

    private final World world;
    private final Faults faults;
    private final ProgramActivity activity;
    private final Draws draws;
    private final long endNanos;

    /** The restarts of machines are expensive, so a run with machines has few faults. */
    private final boolean hitsMachines;

    // The choices of this seed.
    private final boolean movesOutage;
    private final double timerQuantile;
    private final int timerFactor;
    private final double scalesPerFault;

    private long scale;
    private long due;

    /** The end of the current series of faults, and of the calm that follows it. See {@link Faults#limitsOverlaps}. */
    private long seriesEnd;

    private long calmEnd;

    FaultPace(
            World world,
            Faults faults,
            FaultScope scope,
            ProgramActivity activity,
            long endNanos,
            boolean movesOutage,
            Draws draws) {
        this.world = world;
        this.faults = faults;
        this.activity = activity;
        this.draws = draws;
        this.endNanos = endNanos;
        hitsMachines = scope.programs().size() < scope.victims().size();
        this.movesOutage = movesOutage;
        // A moving outage usually ends at a handler, so a long duration costs little, and outlasts the timeouts.
        timerQuantile = movesOutage || draws.chance(0.4) ? 1 : draws.nextDouble();
        boolean usesLongestOutage = draws.chance(faults.hasExplicitOutages() ? 0.6 : 0.15);
        timerFactor =
                usesLongestOutage ? Integer.MAX_VALUE : 1 << (movesOutage ? draws.nextInt(2, 5) : draws.nextInt(5));
        scalesPerFault = any(List.of(0.25, 0.5, 1.0), draws);
        renewScale();
        due = world.now() + interval();
    }

    /** Returns the duration of a long fault, which should outlast a timeout. */
    long scale() {
        return scale;
    }

    /** Derives the scale from the programs' timers so far. A timeout is often a multiple of the timer that polls it. */
    void renewScale() {
        long longest = faults.outageMaxNanos();
        long timer = activity.timerDelay(timerQuantile, longest).orElse(longest);
        scale = Math.max(1, (long) Math.min((double) longest, (double) timer * timerFactor));
    }

    /** Returns the time of the next fault that is not a follow-up. */
    long due() {
        return due;
    }

    boolean hasFaultsLeft() {
        return due <= endNanos;
    }

    void spendFault() {
        due += interval();
    }

    long interval() {
        Duration requested = faults.interval();
        long window = faults.windowNanos();
        long dense = movesOutage
                ? window / MOVING_FAULTS_MAX
                : Math.max(window / FAULTS_MAX, (long) (scale * scalesPerFault));
        long mean =
                requested != null ? requested.toNanos() : Math.min(window / FAULTS_MIN, hitsMachines ? window : dense);
        return 1 + draws.nextLong(2 * mean);
    }

    /**
     * Returns the duration of a fault that begins now.
     *
     * @param longChance the probability of a duration that is close to the scale
     */
    long duration(double longChance) {
        long nanos = draws.chance(longChance)
                ? scale - draws.nextLong(1 + (scale >> draws.nextInt(1, 5)))
                : draws.nextLong(scale) >> (draws.nextBoolean() ? 0 : draws.nextInt(8));
        return limited(nanos);
    }

    /** Returns the duration of a fault that begins now, and that should outlast both an outage and the recovery from it. */
    long longDuration() {
        return limited(Math.min(faults.outageMaxNanos(), 3 * scale));
    }

    private long limited(long nanos) {
        if (faults.limitsOverlaps()) {
            long longest = faults.outageMaxNanos();
            if (world.now() >= calmEnd) {
                seriesEnd = world.now() + longest;
                calmEnd = seriesEnd + longest / 4 + draws.nextLong(1 + longest / 4);
            }
            nanos = Math.min(nanos, seriesEnd - world.now() - 1);
        }
        return Math.max(1, nanos);
    }

    /** Returns a fault that begins now, with a link quality whose last message arrives before the end of the series. */
    Fault withinSeries(Fault fault) {
        if (faults.limitsOverlaps() && fault instanceof Fault.Network f) {
            return new Fault.Network(withinSeries(f.quality(), f.nanos()), f.nanos());
        } else if (faults.limitsOverlaps() && fault instanceof Fault.BadLink f) {
            return new Fault.BadLink(f.from(), f.to(), withinSeries(f.quality(), f.nanos()), f.nanos());
        }
        return fault;
    }

    private LinkQuality withinSeries(LinkQuality quality, long faultNanos) {
        // The queue, the latency and the delay of a duplicate add up, so each gets a third of the time.
        long share = Math.max(HEALTHY_DELAY, (seriesEnd - world.now() - faultNanos) / 3);
        LinkQuality limited = quality.withDuplicates(quality.duplicate(), Math.min(quality.duplicateNanos(), share));
        if (quality.latency().nanos(Latency.BELOW_ONE) > share) {
            limited = limited.withLatency(new Latency.Uniform(share / 8, share));
        }
        boolean queuesTooLong =
                quality.bytesPerSecond() > 0 && 1e9 * quality.queueBytes() / quality.bytesPerSecond() > share;
        return queuesTooLong ? limited.withBandwidth(0, 0) : limited;
    }

    /** Returns whether no fault may begin until {@link #calmEnd}. */
    boolean isCalm() {
        return world.now() + 1 >= seriesEnd && world.now() < calmEnd;
    }

    long calmEnd() {
        return calmEnd;
    }
}
