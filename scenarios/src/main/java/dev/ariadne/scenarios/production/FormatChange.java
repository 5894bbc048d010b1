package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import java.util.List;

/**
 * Sends the first request that needs the newest format. Every member must then show and log that format, even if it was down. The situation must be
 * the first one in a plan without faults, because the load may raise the format.
 */
final class FormatChange implements Situation {
    private static final String METRIC = "ariadne_format";
    private static final int NEWEST = 2;

    /** The time in which the members learn the formats that their peers support. */
    private static final Duration FORMATS_KNOWN = Duration.ofMillis(2_500);

    private enum Before {
        NOTHING,
        /** The nodes of the store first run with {@code --hold-format}. */
        HELD
    }

    private final Before before;

    FormatChange(Parameters parameters) {
        before = parameters.choice("before", Before.class);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(Overlap.LEADER_FAULTS);
    }

    @Override
    public void perform(Deployment cluster) {

        checkArgument(cluster.runsStore, "only the store has the situation format");
        cluster.load.use(Load.Intensity.PAUSED);
        if (before == Before.HELD) {
            checkHeld(cluster);
        }
        cluster.members.forEach(cluster::awaitReady);
        cluster.sim.runFor(FORMATS_KNOWN);
        cluster.members.forEach(node -> expectFormat(cluster, node, 0));
        Server late = cluster.anyFollower();
        cluster.kill(late);
        long start = cluster.now();
        cluster.identifiers.writeIfPresent();
        cluster.start(late, Membership.VOTER);
        cluster.load.use(Load.Intensity.LIGHT);
        ServiceLevel.whenHealthy(cluster);
        for (Server node : cluster.members) {
            expectFormat(cluster, node, NEWEST);
            cluster.signals.expect(
                    node,
                    "log that the format has risen",
                    () -> !node.log().find(start, "format raised").isEmpty());
        }
        cluster.reached(Condition.FORMAT_RAISED, true);
    }

    private static void checkHeld(Deployment cluster) {
        cluster.members.forEach(cluster::awaitReady);
        cluster.members.forEach(node -> cluster.restart(node, "--hold-format"));
        HttpCall put = new HttpCall("PUT", "/v1/kv/held", Bytes.utf8("written"));
        cluster.expect("Format", cluster.leader(), put, 204);
        cluster.expect("Format", cluster.any(cluster.members), put.withHeader("If-Match", "*"), 204);
        cluster.members.forEach(node -> expectFormat(cluster, node, 0));
        cluster.members.forEach(cluster::restart);
        cluster.reached(Condition.FORMAT_HELD, true);
    }

    private static void expectFormat(Deployment cluster, Server node, long format) {
        cluster.signals.expect(
                node,
                "show the format " + format + " in its metrics",
                () -> cluster.signals.metrics(node).get(METRIC) == format);
        Response status = cluster.expect("Signals", node, HttpCall.get("/v1/status"), 200);
        cluster.check(
                "Signals",
                Response.number(status.json(), "format") == format,
                () -> node.machine() + " does not show the format " + format + " in its status");
    }
}
