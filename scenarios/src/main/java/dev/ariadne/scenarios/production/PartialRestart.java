package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Stops an idle cluster, and starts only a bare majority, which must serve everything. As a plan's first situation, it precedes all requests. */
final class PartialRestart implements Situation {
    /** The time in which the members learn and save the formats that their peers support. */
    private static final Duration FORMATS_KNOWN = Duration.ofMillis(2_500);

    private final Duration idle;

    PartialRestart(Parameters parameters) {
        idle = Duration.ofMillis(parameters.number("idle-millis", 500, 3_000));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(Overlap.LEADER_FAULTS);
    }

    @Override
    public void perform(Deployment cluster) {
        cluster.load.use(Load.Intensity.PAUSED);
        cluster.leader();
        cluster.sim.runFor(idle);
        List<Server> order = new ArrayList<>(cluster.members);
        Collections.rotate(order, cluster.draws.nextInt(order.size()));
        order.forEach(cluster::kill);
        int majority = order.size() / 2 + 1;
        order.subList(0, majority).forEach(node -> cluster.start(node, Membership.VOTER));
        cluster.identifiers.useNewClient();
        if (cluster.runsStore && idle.compareTo(FORMATS_KNOWN) >= 0) {
            cluster.identifiers.writeIfPresent();
        }
        cluster.perform(Step.backUp());
        cluster.reached(Condition.BARE_MAJORITY_RESTARTED, true);
        order.subList(majority, order.size()).forEach(node -> cluster.start(node, Membership.VOTER));
    }
}
