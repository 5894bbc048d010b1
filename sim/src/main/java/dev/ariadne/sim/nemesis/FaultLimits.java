package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * How much may go wrong in a run: {@code FaultLimits.upTo(Duration.ofSeconds(10)).lasting(Duration.ofSeconds(1))} and so on. Durations of
 * the record itself are nanoseconds.
 *
 * @param kinds that may occur
 * @param leavesOut whether each run leaves out about half of the kinds, or has them all
 * @param untilNanos no fault begins later, only the restart that belongs to one
 * @param intervalMinNanos shortest mean time between two faults of a kind
 * @param intervalMaxNanos longest mean time between two faults of a kind
 * @param outageMaxNanos longest crash, pause, partition, or spell of a bad network, disk or clock
 * @param driftMaxPpm fastest or slowest clock, in millionths; frozen and jumping clocks are apart
 * @param targets words for {@link FaultKind#ISOLATION}, which the system under test understands
 * @param inOrder whether the network keeps the messages of each link in order and repeats none. They are late and lost all the same
 */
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
    /** What {@link #upTo(long)} lets happen: it stays the same, since another kind would make other runs of the seeds that people keep. */
    private static final List<FaultKind> USUAL = Stream.of(FaultKind.values())
            .filter(kind -> !kind.damages() && kind != FaultKind.WALL_CLOCK)
            .filter(kind -> kind.compareTo(FaultKind.CRASH_IN_RECOVERY) <= 0)
            .toList();

    /** Up to so many kinds can well happen together. */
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

    /** Limits for a network that may do anything. */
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

    /** Limits without words for targets. */
    public FaultLimits(
            List<FaultKind> kinds,
            boolean leavesOut,
            long untilNanos,
            long intervalMinNanos,
            long intervalMaxNanos,
            long outageMaxNanos,
            long driftMaxPpm) {
        this(kinds, leavesOut, untilNanos, intervalMinNanos, intervalMaxNanos, outageMaxNanos, driftMaxPpm, List.of());
    }

    /** The same limits with words for targets. */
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

    /** The same limits for a network that keeps the order of messages and repeats none, for programs that rely on that. */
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
     * Most kinds that leave the media of disks whole, from every 0.2 s to every 5 s, for at most 2 s, clocks off by at most one percent. Where
     * there are machines, {@link dev.ariadne.sim.harness.Sim#faults(FaultLimits)} adds the kinds that {@link #onMachines} names.
     */
    public static FaultLimits upTo(long untilNanos) {
        return new FaultLimits(USUAL, true, untilNanos, 200_000_000, 5_000_000_000L, 2_000_000_000, 10_000);
    }

    /** Returns whether the test has named its own kinds. */
    boolean hasChosenKinds() {
        return !kinds.equals(USUAL);
    }

    /** The usual limits with wall clocks that are set, orderly stops, late starts and long hangs too; others as they are. */
    public FaultLimits onMachines() {
        return kinds.equals(USUAL)
                ? only(Stream.of(FaultKind.values())
                        .filter(kind -> !kind.damages())
                        .toArray(FaultKind[]::new))
                : this;
    }

    /**
     * These limits for one seed of many. Where there are many kinds, every other seed has few of them and nothing else: orderly stops alone,
     * or one to four of any. Some bugs show only while all else is quiet, such as that of a member which missed much and then leads.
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
        return new FaultLimits(
                few,
                false,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                targets,
                inOrder);
    }

    /** The same limits for some kinds alone. */
    public FaultLimits only(FaultKind... some) {
        return new FaultLimits(
                List.of(some),
                leavesOut,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                targets,
                inOrder);
    }

    /** As {@link #upTo(long)}, with a duration. */
    public static FaultLimits upTo(Duration until) {
        return upTo(until.toNanos());
    }

    /** The same limits with so much time between two faults of a kind, in the mean. */
    public FaultLimits every(Duration atLeast, Duration atMost) {
        return new FaultLimits(
                kinds,
                leavesOut,
                untilNanos,
                atLeast.toNanos(),
                atMost.toNanos(),
                outageMaxNanos,
                driftMaxPpm,
                targets,
                inOrder);
    }

    /** The same limits with outages and spells that last so long at most. */
    public FaultLimits lasting(Duration atMost) {
        return new FaultLimits(
                kinds,
                leavesOut,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                atMost.toNanos(),
                driftMaxPpm,
                targets,
                inOrder);
    }

    /** The same limits with clocks that are off by so many millionths at most. */
    public FaultLimits drifting(long ppmMax) {
        return new FaultLimits(
                kinds,
                leavesOut,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                ppmMax,
                targets,
                inOrder);
    }

    /** The same limits, of which every run has all kinds instead of about half of them. */
    public FaultLimits allAtOnce() {
        return new FaultLimits(
                kinds,
                false,
                untilNanos,
                intervalMinNanos,
                intervalMaxNanos,
                outageMaxNanos,
                driftMaxPpm,
                targets,
                inOrder);
    }
}
