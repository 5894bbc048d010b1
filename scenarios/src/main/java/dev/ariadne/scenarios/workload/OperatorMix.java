package dev.ariadne.scenarios.workload;

import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.workload.PlannedChange.Verb;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;

/** Generates the requests of a careless operator. Each targets a random node, regardless of earlier requests. */
public final class OperatorMix {
    private static final long MEAN_PAUSE_NANOS = 300_000_000;

    /**
     * The minimum time before a disk copy is restored. It is longer than one tick, because a node needs up to one tick
     * to report the state of its disk to its peers.
     */
    private static final long PUT_BACK_NANOS_MIN = 100_000_000;

    private OperatorMix() {}

    /** @param nodes the total number of nodes, including non-members */
    public static List<TimedOperation> draw(long seed, int nodes, long durationNanos) {
        Draws draws = Draws.of(seed, "operators");
        List<TimedOperation> operations = new ArrayList<>();
        for (long at = draws.nextLong(2 * MEAN_PAUSE_NANOS);
                at < durationNanos;
                at += 1 + draws.nextLong(2 * MEAN_PAUSE_NANOS)) {
            operations.add(new TimedOperation(at, PlannedChange.write(next(draws, 1 + draws.nextInt(nodes)))));
        }
        operations.addAll(successors(seed, nodes, durationNanos));
        operations.addAll(oldDisks(seed, nodes, durationNanos));
        return operations;
    }

    /** Generates disk copies and their later restoration. A restored copy may be outdated or very recent. */
    private static List<TimedOperation> oldDisks(long seed, int nodes, long durationNanos) {
        Draws draws = Draws.of(seed, "operators.disks");
        List<TimedOperation> operations = new ArrayList<>();
        for (int i = draws.nextInt(4); i > 0; i--) {
            int node = 1 + draws.nextInt(nodes);
            long copied = draws.nextLong(durationNanos);
            long back = copied + PUT_BACK_NANOS_MIN + draws.nextLong(durationNanos >> draws.nextInt(6));
            operations.add(new TimedOperation(copied, PlannedChange.write(Verb.COPY_DISK.of(node))));
            operations.add(new TimedOperation(back, PlannedChange.write(Verb.PUT_BACK.of(node))));
        }
        return operations;
    }

    /** In two of three runs, replaces the whole cluster with one that starts from a backup or a surviving disk. */
    private static List<TimedOperation> successors(long seed, int nodes, long durationNanos) {
        Draws draws = Draws.of(seed, "operators.successors");
        long first = draws.nextLong(durationNanos / 2);
        long then = first + draws.nextLong(durationNanos / 4);
        PlannedChange backUp = Verb.BACKUP.of(1 + draws.nextInt(nodes));
        int members = 1 + draws.nextInt(nodes);
        return switch (draws.nextInt(3)) {
            case 0 ->
                List.of(
                        new TimedOperation(first, PlannedChange.write(backUp)),
                        new TimedOperation(then, PlannedChange.write(Verb.RESTORE.of(members))));
            case 1 -> List.of(new TimedOperation(then, PlannedChange.write(Verb.RENEW.of(members))));
            default -> List.of();
        };
    }

    private static PlannedChange next(Draws draws, int node) {
        return switch (draws.nextInt(10)) {
            case 0, 1 -> Verb.ADD.of(node);
            case 2 -> Verb.ADD_ABSENT.of(node);
            case 3 -> Verb.PROMOTE.of(node);
            case 4 -> change(Kind.ADD_VOTER, node); // the Java API can add a voter without a learner phase
            case 5, 6, 7 -> change(Kind.REMOVE, node);
            case 8 -> Verb.LOSE.of(node);
            default -> Verb.TRANSFER.of(node);
        };
    }

    private static PlannedChange change(Kind kind, int node) {
        return new PlannedChange.Change(Transition.AUTO, List.of(new Single(kind, NodeId.of(node))));
    }
}
