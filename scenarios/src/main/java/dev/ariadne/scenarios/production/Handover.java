package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import java.time.Duration;
import java.util.List;

/** Changes the leader of a healthy cluster on purpose, which may stop the writes only briefly. */
final class Handover implements Situation {
    /** Long enough to notice an election that a failed handover causes. */
    private static final Duration AFTERMATH = Duration.ofMillis(500);

    private enum Means {
        TRANSFER,
        REMOVAL,
        SHUTDOWN,
        /** The leader chooses its successor while one follower is down. */
        ABDICATION
    }

    private final Means means;

    Handover(Parameters parameters) {
        means = parameters.choice("by", List.of(Means.TRANSFER, Means.REMOVAL, Means.SHUTDOWN));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return means == Means.TRANSFER || (hasSpareNode && means != Means.ABDICATION)
                ? List.of(Overlap.FOLLOWER_DOWN)
                : List.of();
    }

    @Override
    public void perform(Deployment cluster) {
        cluster.load.use(Load.Intensity.MANY_WRITERS);
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        cluster.sim.runFor(Duration.ofNanos(cluster.draws.nextLong(Deployment.RETRY_PAUSE.toNanos())));
        Server leader = cluster.leader();
        Server stopped = leader;
        switch (means) {
            case TRANSFER -> {
                Server next = cluster.anyFollower();
                cluster.record("transfers the leadership to " + next.machine());
                cluster.perform(Step.lead(next.id()));
            }
            case REMOVAL -> cluster.recipes.remove(leader);
            case SHUTDOWN -> cluster.stop(leader);
            case ABDICATION -> {
                stopped = cluster.anyFollower();
                cluster.kill(stopped);
                cluster.sim.runFor(AFTERMATH);
                cluster.record("asks " + leader.machine() + " to transfer the leadership");
                cluster.send(leader, "POST", ReplicaRoutes.ABDICATION, Bytes.EMPTY);
            }
        }
        cluster.await(() -> cluster.leader() != leader, () -> leader.machine() + " is still the leader");
        cluster.sim.runFor(AFTERMATH);
        level.checkHandover("the " + Parameters.word(means) + " of the leader " + leader.machine());
        cluster.reached(Condition.LEADER_TRANSFERRED, means == Means.TRANSFER);
        cluster.reached(Condition.LEADER_REMOVED, means == Means.REMOVAL);
        cluster.reached(Condition.LEADER_SHUT_DOWN, means == Means.SHUTDOWN);
        cluster.reached(Condition.SUCCESSOR_CHOSEN, means == Means.ABDICATION);
        if (means == Means.SHUTDOWN || means == Means.ABDICATION) {
            cluster.start(stopped, Membership.VOTER);
        }
    }
}
