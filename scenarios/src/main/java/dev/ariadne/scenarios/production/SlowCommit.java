package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.oracle.Count;
import java.time.Duration;
import java.util.List;

/**
 * Makes each sync of an idle cluster take more than a second. A write through any node must succeed, because a commit still takes much less time than
 * a request may. The knob {@code snapshot-entries} must be large, because a snapshot needs further syncs.
 */
final class SlowCommit implements Situation {
    private final Duration sync;

    SlowCommit(Parameters parameters) {
        sync = Duration.ofMillis(parameters.number("millis", 1_100, 1_400));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return Overlap.ABSENT_FOLLOWER;
    }

    @Override
    public void perform(Deployment cluster) {

        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        cluster.load.use(Load.Intensity.PAUSED);
        List<Server> receivers =
                cluster.forwardsWrites ? List.of(cluster.anyFollower(), cluster.leader()) : List.of(cluster.leader());
        HttpCall put = new HttpCall("PUT", "/v1/kv/slow", Bytes.utf8("written"));
        receivers.forEach(node -> cluster.expect("Liveness", node, put, 204)); // opens the node's session
        cluster.record("delays each sync by " + sync.toMillis() + " ms");
        for (Server node : cluster.unimpaired()) {
            cluster.counts.add(Count.FAULTS, 1);
            cluster.diskOf(node)
                    .delaySyncs(cluster.now(), cluster.now() + Deployment.STEP_MAX.toNanos(), sync.toNanos());
        }
        for (Server node : receivers) {
            long start = cluster.now();
            cluster.expect("Liveness", node, put, 204);
            cluster.check(
                    "Acknowledged",
                    cluster.since(start).compareTo(sync) >= 0,
                    () -> node.machine() + " acknowledged a write before any disk could sync it");
        }
        level.checkElections(1, "a slow commit");
        cluster.unimpaired().forEach(node -> cluster.diskOf(node).clear());
    }
}
