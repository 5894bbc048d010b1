package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/**
 * Cuts the leader's links in one direction or in both, while requests are pending on all nodes. The links are slow, so that the steps of the change
 * of the leader are far enough apart for requests to fall between them.
 */
final class Failover implements Situation {
    /** Lets the slow links fill with requests, and is too short for the leader to notice them. */
    private static final Duration LEAD_TIME = Duration.ofMillis(600);

    /** A node that has forwarded a write must complete it if the election leaves this much of the request's timeout. */
    private static final Duration ELECTION_MAX = Duration.ofSeconds(3);

    private enum Cut {
        /** The followers do not learn that the last entries are committed, and the leader's later entries are overwritten. */
        OUTGOING,
        /** The leader's pending entries reach the followers, so its successor commits them. */
        INCOMING,
        BOTH
    }

    private final Cut cut;
    private final Duration latency;

    Failover(Parameters parameters) {
        cut = parameters.choice("cut", Cut.class);
        latency = Duration.ofMillis(parameters.number("millis", 60, 150));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? Overlap.ABSENT_FOLLOWER : List.of();
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        Server leader = cluster.leader();
        Server follower = cluster.anyFollower();
        cluster.load.focusOn(
                (cluster.draws.nextBoolean() ? leader : follower).machine().id());
        cluster.load.use(Load.Intensity.MANY_READERS);
        cluster.degradeLinks(cluster.members, Deployment.latency(latency.toNanos()), Deployment.STEP_MAX);
        cluster.sim.runFor(LEAD_TIME.plusNanos(cluster.draws.nextLong(Deployment.RETRY_PAUSE.toNanos())));

        int machine = leader.machine().id();
        List<Fault.Direction> links = cluster.linksOf(List.of(leader)).stream()
                .filter(link -> !cluster.sim.network().isCut(link.from(), link.to()))
                .filter(link -> cut == Cut.BOTH || (cut == Cut.OUTGOING ? link.from() : link.to()) == machine)
                .toList();
        cluster.record("cuts " + Parameters.word(cut) + " links of " + leader.machine());
        links.forEach(link -> cluster.sim.network().cut(link.from(), link.to()));
        checkForwardedWrite(cluster, follower, level);
        cluster.await(() -> cluster.leader() != leader, () -> leader.machine() + " is still the leader");
        cluster.sim.runFor(latency.multipliedBy(4));
        links.forEach(link -> cluster.sim.network().mend(link.from(), link.to()));
        cluster.restoreLinks(cluster.members);
        level.checkThroughput("the loss of " + leader.machine() + "'s links");
        cluster.reached(Condition.LEADER_CUT_OFF, true);
    }

    private static void checkForwardedWrite(Deployment cluster, Server follower, ServiceLevel level) {
        if (!cluster.forwardsWrites) {
            return;
        }
        boolean[] isElectedInTime = {false};
        cluster.sim.after(ELECTION_MAX, () -> isElectedInTime[0] = level.elections() > 0);
        Response response = cluster.send(follower, "PUT", "/v1/kv/failover", Bytes.utf8("written"));
        cluster.check(
                "Liveness",
                response.status() == 204 || !isElectedInTime[0],
                () -> follower.machine() + " did not complete a write although a new leader was elected: " + response);
        cluster.reached(Condition.WRITE_OUTLIVED_LEADER, response.status() == 204);
    }
}
