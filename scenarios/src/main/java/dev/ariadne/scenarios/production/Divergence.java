package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.time.Duration;
import java.util.List;

/**
 * Restarts a follower of the store with a lower session limit, and uses a session that only this node has evicted. The node must stop permanently,
 * and the other members must keep the write. A snapshot records the limit, so a node that has one must not even start.
 */
final class Divergence implements Situation {
    private final int sessions;

    Divergence(Parameters parameters) {
        sessions = parameters.number("sessions", 4, 8);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of(Overlap.RESETS);
    }

    @Override
    public void perform(Deployment cluster) {

        checkArgument(cluster.runsStore, "only the store has the situation divergence");
        ServiceLevel.whenHealthy(cluster);
        Server node = cluster.anyFollower();
        cluster.stop(node);
        cluster.members.remove(node); // its reads may be wrong until it stops
        boolean hasSnapshot =
                DirectoryCopy.of(node).newest(DirectoryCopy.SNAPSHOT).isPresent();
        // Without this record, as in a directory of an early version, only the digests can reveal the other limit.
        node.machine().delete(node.directory() + "/.sessions");
        long start = cluster.now();
        cluster.start(node, Membership.IMPOSTOR, "--sessions=" + sessions);
        Identifiers.Session oldest = cluster.identifiers.open();
        for (int i = 0; i < sessions; i++) {
            cluster.identifiers.open();
        }
        long revision = cluster.write(oldest.next("paid", Duration.ZERO), Bytes.utf8("written"))
                .revision();
        cluster.expectFailure(
                node,
                start,
                "data that differs from the majority's",
                hasSnapshot ? "cannot be used" : "differs from the majority");
        if (!hasSnapshot) {
            long restart = cluster.now();
            cluster.start(node, Membership.DISABLED);
            cluster.expectFailure(node, restart, "a directory that has diverged", "must not be used");
            cluster.reached(Condition.STATE_DIVERGED, true);
        }
        cluster.recipes.replace(node);
        cluster.check(
                "Agreement",
                cluster.read("paid").revision() == revision,
                () -> "the cluster has lost the write that a diverged node had rejected");
    }
}
