package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Restarts one member after another, and waits only for {@code /ready}, as an orchestrator does. The first node misses data, which it must fetch
 * over a narrow link. The writes must never stop.
 */
final class RollingRestart implements Situation {
    private final int kibPerSecond;
    private final int kib;

    RollingRestart(Parameters parameters) {
        kibPerSecond = parameters.number("kib-per-second", 150, 500);
        kib = parameters.number("kib", kibPerSecond, 4 * kibPerSecond);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of();
    }

    @Override
    public void perform(Deployment cluster) {
        cluster.load.use(Load.Intensity.MANY_WRITERS);
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        List<Server> order = new ArrayList<>(cluster.unimpaired());
        Collections.rotate(order, cluster.draws.nextInt(order.size()));
        for (Server node : order) {
            cluster.drained.add(node);
            cluster.stop(node);
            if (node == order.get(0)) {
                cluster.ballast.fillTo(cluster.ballast.kib() + kib);
                cluster.degradeLinks(List.of(node), Deployment.bandwidth(kibPerSecond), Deployment.STEP_MAX);
            }
            long missed = Math.max(cluster.ballast.lastRevision(), cluster.load.newestRevision());
            cluster.start(node, Membership.VOTER);
            cluster.awaitReady(node);
            cluster.check(
                    "Signals",
                    cluster.hasApplied(node, missed),
                    () -> node.machine() + " is ready without entry " + missed
                            + ", which was acknowledged before its start");
            cluster.restoreLinks(List.of(node));
            cluster.drained.remove(node);
        }
        level.checkHandover("a rolling restart that waited for /ready");
        cluster.reached(Condition.ROLLED_BY_READINESS, true);
    }
}
