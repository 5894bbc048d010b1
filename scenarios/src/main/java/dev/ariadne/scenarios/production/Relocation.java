package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.List;

/**
 * Moves the oldest member several times, so that finally neither its log nor its arguments have its address. The node must start, and must not
 * advise the operator to replace the healthy cluster.
 */
final class Relocation implements Situation {
    private final int moves;

    Relocation(Parameters parameters) {
        moves = parameters.number("moves", 2, 3);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(Overlap.LEADER_FAULTS);
    }

    @Override
    public void perform(Deployment cluster) {

        Server node = cluster.unimpaired().get(0);
        for (int i = 0; i < moves; i++) {
            long start = ServiceLevel.whenHealthy(cluster).start();
            cluster.recipes.move(node);
            node.become(Membership.DISABLED); // the checks below explain an exit better
            cluster.await(
                    () -> !node.isUp() || cluster.get(node, "/ready").status() == 200,
                    () -> node.machine() + " does not become ready at its new address");
            List<String> advice = node.log().find(start, "(?i)create a [\\w-]+ cluster");
            cluster.check(
                    "Advice",
                    advice.isEmpty(),
                    () -> "the cluster is healthy, but " + node.machine() + " advises: " + advice.get(0));
            node.become(Membership.VOTER);
        }
        cluster.reached(Condition.MOVED_AFTER_RESTORE, !cluster.backups.isEmpty());
    }
}
