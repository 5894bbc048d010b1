package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.Polling;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.oracle.Count;
import java.time.Duration;

/** Blocks the other nodes' client ports for one follower, whose Raft traffic continues. It must serve writes, or else say why it is not ready. */
final class BlockedForwarding implements Situation {
    private final Duration noticeMax;

    BlockedForwarding(Parameters parameters) {
        noticeMax = Duration.ofSeconds(parameters.number("seconds", 20, 20));
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel.whenHealthy(cluster);
        Server node = cluster.anyFollower();
        int blocked = node.machine().id();
        long start = cluster.now();
        cluster.record("blocks the client ports for " + node.machine());
        cluster.counts.add(Count.FAULTS, 1);
        cluster.load.use(Load.Intensity.PAUSED);
        cluster.load.expectFailures();
        cluster.others(node)
                .forEach(other ->
                        other.machine().firewall((peer, port) -> peer == blocked && port == NodeServers.CLIENT_PORT));
        boolean isHonest = new Polling(cluster.sim, noticeMax, Deployment.RETRY_PAUSE).until(() -> {
            cluster.load.expectFailures();
            return cluster.send(node, "PUT", "/v1/kv/forwarded", Bytes.utf8("value"), Duration.ofSeconds(1))
                                    .status()
                            == 204
                    || (cluster.get(node, "/ready").status() == 503
                            && node.log().hasWarned(start, "client port"));
        });
        cluster.check(
                "Signals",
                isHonest,
                () -> node.machine() + " has failed all writes for " + noticeMax.toSeconds()
                        + " s, but is ready or has not logged the reason");
        cluster.others(node).forEach(other -> other.machine().firewall((peer, port) -> false));
        cluster.await(
                () -> cluster.get(node, "/ready").status() == 200,
                () -> node.machine() + " does not become ready after the ports were opened");
        cluster.load.expectFailures();
    }
}
