package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;

/** Checks a node that runs by mistake, with a directory that does not belong to a current member. */
final class Impostor {
    /** Longer than the longest election timeout, so that the node could make itself the leader. */
    private static final Duration OBSERVATION = Duration.ofSeconds(3);

    private Impostor() {}

    /** Requires that the node serves no write and no linearizable read, and then stops it. */
    static void checkAndStop(Deployment cluster, Server node, String description) {
        long start = cluster.now();
        while (cluster.since(start).compareTo(OBSERVATION) < 0) {
            Response write = cluster.send(node, "PUT", "/v1/kv/impostor", Bytes.utf8("+"), OBSERVATION.dividedBy(4));
            // A node may forward the write to the real cluster, which then has the key.
            cluster.check(
                    "SplitBrain",
                    write.status() != 204 || cluster.read("impostor").revision() >= write.revision(),
                    () -> node.machine() + ", " + description + ", acknowledged a write that the cluster does not have"
                            + ", although the members could reach it for "
                            + cluster.since(start).toMillis() + " ms");
            cluster.sim.runFor(Deployment.RETRY_PAUSE.dividedBy(2));
        }
        cluster.kill(node);
    }
}
