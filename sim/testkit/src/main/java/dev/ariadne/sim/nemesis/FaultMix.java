package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Generates the faults of a run from its seed. In a swarm, each run has only some of the kinds, each at a random rate, because a mix of
 * everything hides bugs that a few faults would expose (Groce et al., Swarm Testing, ISSTA 2012).
 *
 * <p>This class chooses only the kinds and the times, and each {@code FaultFamily} generates its faults. Each kind has its own random stream, so permitting another kind does not change the others.
 */
@Internal
public final class FaultMix {
    /** The shortest outage lasts 1/512 as long as the longest; see {@link RandomFault}. */
    private static final int OUTAGE_OCTAVES = 10;

    private final List<Integer> nodes;

    private final FaultLimits limits;

    /** The earliest time of a fault. */
    private final long from;

    private FaultMix(List<Integer> nodes, FaultLimits limits, long from) {
        this.nodes = nodes;
        this.limits = limits;
        this.from = from;
    }

    /** Returns the faults of a seed for the given nodes, in order of time. */
    public static List<TimedFault> draw(long seed, List<Integer> nodes, FaultLimits limits) {
        return draw(seed, nodes, limits, 0);
    }

    /**
     * Returns the faults of a seed from the given time on. Each start time gives different faults, so a run can call this repeatedly.
     *
     * @throws IllegalArgumentException if the limits end before that time
     */
    public static List<TimedFault> draw(long seed, List<Integer> nodes, FaultLimits limits, long from) {
        checkArgument(!nodes.isEmpty(), "there are no nodes");
        checkArgument(
                from <= limits.untilNanos(),
                "The fault window ends at %s ms, but simulated time is already %s ms. upTo() takes an absolute time.",
                limits.untilNanos() / 1_000_000,
                from / 1_000_000);
        FaultMix mix = new FaultMix(nodes, limits, from);
        List<TimedFault> faults = new ArrayList<>();
        for (FaultKind kind : limits.kinds()) {
            String label = "mix." + kind.name();
            mix.addFaults(kind, from == 0 ? Draws.of(seed, label) : Draws.of(seed, label, from), faults);
        }
        faults.sort(Comparator.comparingLong(TimedFault::at));
        return faults;
    }

    private boolean isImpossible(FaultKind kind) {
        return (nodes.size() < 2 && KindInfo.of(kind).need().includesLink())
                || (kind == FaultKind.ISOLATION && limits.targets().isEmpty())
                || (kind == FaultKind.LATE_START && from > 0);
    }

    private void addFaults(FaultKind kind, Draws draws, List<TimedFault> faults) {
        boolean leftOut = draws.nextBoolean() && limits.leavesOut();
        if (leftOut || isImpossible(kind)) {
            return;
        }
        if (kind == FaultKind.STOP) {
            faults.addAll(Absences.stops(nodes, limits, from, draws));
            return;
        } else if (kind == FaultKind.LATE_START) {
            faults.addAll(Absences.lateStarts(nodes, limits, draws));
            return;
        }
        long interval = draws.nextLong(limits.intervalMinNanos(), limits.intervalMaxNanos() + 1);
        for (long at = from + draws.nextLong(2 * interval);
                at <= limits.untilNanos();
                at += 1 + draws.nextLong(2 * interval)) {
            RandomFault random = new RandomFault(nodes, nodes, limits, OUTAGE_OCTAVES, at, draws);
            faults.addAll(FaultFamilies.of(kind).generateLines(kind, random));
        }
    }
}
