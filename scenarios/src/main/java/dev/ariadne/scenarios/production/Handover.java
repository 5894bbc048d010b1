package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.node.NodeServers.Membership;
import dev.ariadne.scenarios.node.NodeServers.Server;
import java.time.Duration;

/** Changes the leader of a healthy cluster on purpose, which may stop the writes only briefly. */
final class Handover implements Situation {
    /** Long enough to notice an election that a failed handover causes. */
    private static final Duration AFTERMATH = Duration.ofMillis(500);

    private enum Means {
        TRANSFER,
        REMOVAL,
        SHUTDOWN
    }

    private final Means means;

    Handover(Parameters parameters) {
        means = parameters.choice("by", Means.class);
    }

    @Override
    public void perform(Deployment cluster) {
        cluster.load.use(Load.Intensity.MANY_WRITERS);
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        cluster.sim.runFor(Duration.ofNanos(cluster.draws.nextLong(Deployment.RETRY_PAUSE.toNanos())));
        Server leader = cluster.leader();
        switch (means) {
            case TRANSFER -> {
                Server next = cluster.anyFollower();
                cluster.record("transfers the leadership to " + next.machine());
                cluster.request(
                        "POST", Recipes.path(next) + "/lead", Bytes.EMPTY, response -> response.status() == 204);
            }
            case REMOVAL -> cluster.recipes.remove(leader);
            case SHUTDOWN -> cluster.stop(leader);
        }
        cluster.await(() -> cluster.leader() != leader, () -> leader.machine() + " is still the leader");
        cluster.sim.runFor(AFTERMATH);
        level.checkHandover("the " + Parameters.word(means) + " of the leader " + leader.machine());
        cluster.reached(Condition.LEADER_TRANSFERRED, means == Means.TRANSFER);
        cluster.reached(Condition.LEADER_REMOVED, means == Means.REMOVAL);
        cluster.reached(Condition.LEADER_SHUT_DOWN, means == Means.SHUTDOWN);
        if (means == Means.SHUTDOWN) {
            cluster.start(leader, Membership.VOTER);
        }
    }
}
