package dev.ariadne.scenarios.catalog;

import static com.google.common.base.Verify.verify;

import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.workload.OperationMix;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The workload for measuring the simulator's speed. Do not change it: results from two commits are comparable only if
 * both ran the same plans.
 *
 * <p>The cluster has the default settings, and any size and duration; the standard is five nodes for one minute. As in
 * the swarm scenario, each seed enables about half of the ten fault kinds listed here. Each kind occurs every 0.2 to 5
 * s, outages last up to 4 s, and clocks drift by up to 1%. Four clients invoke 1,000 operations per minute on one to
 * four hot keys: 40% puts, 35% gets, 20% compare-and-sets and 5% deletes.
 */
public final class StandardSwarm {
    public static final int NODES = 5;
    public static final int SECONDS = 60;

    /** A fixed list, because new fault kinds would change the workload. */
    private static final List<FaultKind> KINDS = List.of(
            FaultKind.CRASH,
            FaultKind.CRASH_IN_CALL,
            FaultKind.PAUSE,
            FaultKind.PARTITION,
            FaultKind.CUT_LINK,
            FaultKind.NETWORK,
            FaultKind.SYNC_FAILURE,
            FaultKind.SLOW_DISK,
            FaultKind.DRIFT,
            FaultKind.CLOCK_JUMP);

    private static final int OPERATIONS_PER_MINUTE = 1_000;
    private static final int CLIENTS = 4;

    /**
     * The mean pause between a client's operations. It is short enough that four clients always generate the 1,000
     * operations per minute that are needed.
     */
    private static final long MEAN_PAUSE_NANOS = 200_000_000L;

    private StandardSwarm() {}

    /** Returns the plan for a seed. */
    public static Plan plan(long seed, int nodes, int seconds) {
        Knobs knobs = Knobs.USUAL
                .with(Knob.NODES, nodes)
                .with(Knob.CLIENTS, CLIENTS)
                .with(Knob.DURATION_MILLIS, 1_000L * seconds);
        long duration = knobs.nanos(Knob.DURATION_MILLIS);
        FaultLimits limits =
                new FaultLimits(KINDS, true, duration, 200_000_000, 5_000_000_000L, 4_000_000_000L, 10_000, List.of());
        List<TimedFault> faults =
                FaultMix.draw(seed, IntStream.rangeClosed(1, nodes).boxed().toList(), limits);
        return new Plan("standard", seed, knobs.toText(), faults, operations(seed, seconds, duration));
    }

    /** Generates more operations than needed, and then picks the required number from them at even intervals. */
    private static List<TimedOperation> operations(long seed, int seconds, long duration) {
        int count = OPERATIONS_PER_MINUTE * seconds / 60;
        List<TimedOperation> drawn = OperationMix.draw(seed, CLIENTS, duration, MEAN_PAUSE_NANOS);
        verify(drawn.size() >= count, "generated %s operations, but %s are needed", drawn.size(), count);
        return IntStream.range(0, count)
                .mapToObj(i -> drawn.get((int) ((long) i * drawn.size() / count)))
                .toList();
    }
}
