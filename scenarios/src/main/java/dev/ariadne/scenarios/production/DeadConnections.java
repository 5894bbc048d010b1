package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.Polling;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;

/**
 * Lets clients abandon their watches, and then silences connections between the leader and a follower, as a NAT does that has forgotten them. The
 * follower must release the watches, and the nodes must replace the connections.
 */
final class DeadConnections implements Situation {
    private static final String WATCH = "/v1/watch?prefix=unused&wait=60&after=";
    private static final Duration RELEASE_MAX = Duration.ofSeconds(2);
    private static final Duration BRIEF_WAIT = Duration.ofMillis(20);

    private final int watches;

    DeadConnections(Parameters parameters) {
        watches = parameters.number("watches", 6, 8); // with a varied load, a node admits eight
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        Server follower = cluster.anyFollower();
        if (cluster.runsStore) {
            abandonWatches(cluster, follower);
        }
        int leader = cluster.leader().machine().id();
        cluster.inject(new Fault.BlackHole(leader, follower.machine().id()));
        cluster.inject(new Fault.BlackHole(follower.machine().id(), leader));
        cluster.sim.runFor(Deployment.RETRY_PAUSE);
        long revision = cluster.write("after-silence", Bytes.utf8("value")).revision();
        cluster.await(
                () -> {
                    cluster.load.expectFailures();
                    return cluster.hasApplied(follower, revision);
                },
                () -> follower.machine() + " does not catch up after its connections fell silent");
        ServiceLevel.whenHealthy(cluster);
        level.checkThroughput("the silent connections of " + follower.machine());
    }

    private void abandonWatches(Deployment cluster, Server node) {
        long revision = cluster.write("before-watches", Bytes.utf8("value")).revision();
        cluster.await(() -> cluster.hasApplied(node, revision), () -> node.machine() + " does not catch up");
        for (int i = 0; i < watches; i++) {
            Response response = cluster.send(node, "GET", WATCH + revision, Bytes.EMPTY, BRIEF_WAIT);
            cluster.check("Reply", response.isFailure(), () -> "a watch of an unused prefix got " + response);
        }
        boolean areReleased = new Polling(cluster.sim, RELEASE_MAX, NodeServers.POLL).until(() -> {
            Metrics metrics = cluster.signals.metrics(node);
            return metrics.isComplete() && metrics.get("ariadne_waiting{kind=\"watches\"}") <= watches / 2;
        });
        cluster.check("Signals", areReleased, () -> node.machine() + " keeps the watches of clients that have left");
    }
}
