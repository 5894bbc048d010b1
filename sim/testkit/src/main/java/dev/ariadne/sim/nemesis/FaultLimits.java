package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Limits the random faults that the built-in scenarios and {@code Simulator.faults} generate. Tests use {@link Faults} instead.
 *
 * @param kinds the kinds that may occur
 * @param leavesOut whether each run omits about half of the kinds
 * @param untilNanos the absolute time after which no fault begins; restarts may follow later
 * @param intervalMinNanos the shortest mean time between two faults of a kind
 * @param intervalMaxNanos the longest mean time between two faults of a kind
 * @param outageMaxNanos the longest duration of a fault
 * @param driftMaxPpm the largest clock drift in parts per million; it does not limit frozen or jumping clocks
 * @param targets the roles for {@link FaultKind#ISOLATION}, which the system under test resolves
 * @param inOrder whether each link keeps its messages in order and duplicates none. Messages can still be delayed or lost.
 */
@Internal
public record FaultLimits(
        List<FaultKind> kinds,
        boolean leavesOut,
        long untilNanos,
        long intervalMinNanos,
        long intervalMaxNanos,
        long outageMaxNanos,
        long driftMaxPpm,
        List<String> targets,
        boolean inOrder) {
    /** The default kinds of faults. */
    private static final List<FaultKind> USUAL = Stream.of(FaultKind.values())
            .filter(kind -> !kind.damages() && kind != FaultKind.WALL_CLOCK)
            .filter(kind -> kind.compareTo(FaultKind.CRASH_IN_RECOVERY) <= 0)
            .toList();

    /** If the limits have more kinds than this number, {@link #focused} restricts some seeds to a few kinds. */
    private static final int MANY = 8;

    public FaultLimits {
        kinds = List.copyOf(kinds);
        targets = List.copyOf(targets);
        targets.forEach(Plan::checkWord);
        checkArgument(untilNanos > 0, "untilNanos must be positive, is %s", untilNanos);
        checkArgument(
                intervalMinNanos > 0 && intervalMinNanos <= intervalMaxNanos,
                "intervals must be positive and in order, are %s to %s",
                intervalMinNanos,
                intervalMaxNanos);
        checkArgument(outageMaxNanos > 0, "outageMaxNanos must be positive, is %s", outageMaxNanos);
        checkArgument(driftMaxPpm >= 0 && driftMaxPpm <= 1_000_000, "driftMaxPpm is %s", driftMaxPpm);
    }

    /** Creates limits for a network that may reorder and duplicate messages. */
    public FaultLimits(
            List<FaultKind> kinds,
            boolean leavesOut,
            long untilNanos,
            long intervalMinNanos,
            long intervalMaxNanos,
            long outageMaxNanos,
            long driftMaxPpm,
            List<String> targets) {
        this(
                kinds,
                leavesOut,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                targets,
                false);
    }

    /** Returns a copy with the given roles as targets. */
    public FaultLimits withTargets(List<String> words) {
        return new FaultLimits(
                kinds,
                leavesOut,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                words,
                inOrder);
    }

    /** Returns a copy whose network neither reorders nor duplicates messages, for programs that rely on that. */
    public FaultLimits withOrder() {
        return new FaultLimits(
                kinds,
                leavesOut,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                targets,
                true);
    }

    /**
     * Returns the default limits, which include most of the kinds that do not corrupt disks. Each kind occurs every 0.2 to 5 s on average,
     * a fault lasts at most 2 s, and clocks drift by at most 1 %.
     */
    public static FaultLimits upTo(long untilNanos) {
        return new FaultLimits(USUAL, true, untilNanos, 200_000_000, 5_000_000_000L, 2_000_000_000, 10_000, List.of());
    }

    /**
     * Returns the limits for one seed. If there are many kinds, half of the seeds are restricted either to graceful
     * stops or to between one and four random kinds. Some bugs appear only if no other fault interferes, for example
     * when a member falls far behind and then becomes the leader.
     */
    public FaultLimits focused(long seed) {
        Draws draws = Draws.of(seed, "mix.focus");
        int share = draws.nextInt(8);
        if (!leavesOut || kinds.size() <= MANY || share >= 4) {
            return this;
        }
        List<FaultKind> left = new ArrayList<>(kinds);
        List<FaultKind> few = new ArrayList<>();
        if (share == 0 && left.contains(FaultKind.STOP)) {
            few.add(FaultKind.STOP);
        } else {
            for (int count = 1 + draws.nextInt(4); count > 0; count--) {
                few.add(left.remove(draws.nextInt(left.size())));
            }
        }
        return withKinds(few, false);
    }

    /** Returns a copy with only the given kinds. */
    public FaultLimits only(FaultKind... some) {
        return withKinds(List.of(some), leavesOut);
    }

    /** As {@link #upTo(long)}, with a duration. */
    public static FaultLimits upTo(Duration until) {
        return upTo(until.toNanos());
    }

    /** Returns a copy with the given range for the mean time between two faults of a kind. */
    public FaultLimits every(Duration atLeast, Duration atMost) {
        return withBounds(atLeast.toNanos(), atMost.toNanos(), outageMaxNanos, driftMaxPpm);
    }

    /** Returns a copy in which no fault lasts longer than the given time. */
    public FaultLimits lasting(Duration atMost) {
        return withBounds(intervalMinNanos, intervalMaxNanos, atMost.toNanos(), driftMaxPpm);
    }

    /** Returns a copy in which every run has all kinds, instead of about half of them. */
    public FaultLimits allAtOnce() {
        return withKinds(kinds, false);
    }

    private FaultLimits withKinds(List<FaultKind> some, boolean omits) {
        return new FaultLimits(
                some,
                omits,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                targets,
                inOrder);
    }

    private FaultLimits withBounds(long intervalMin, long intervalMax, long outageMax, long driftMax) {
        return new FaultLimits(
                kinds, leavesOut, untilNanos, intervalMin, intervalMax, outageMax, driftMax, targets, inOrder);
    }
}
