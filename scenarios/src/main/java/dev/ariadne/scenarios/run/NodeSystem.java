package dev.ariadne.scenarios.run;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.node.NodeRun;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.run.TestedSystem.Finished;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The production node of the store, on machines, as a system under test. */
final class NodeSystem implements TestedSystem {
    @Override
    public boolean hasScenario(String name) {
        return name.equals(NodeScenario.NAME);
    }

    @Override
    public PlanSource scenario(String name, @Nullable String version, List<String> known) {
        checkArgument(version == null, "--version applies only to the scenario zookeeper");
        checkArgument(known.isEmpty(), "--known applies only to the scenario zookeeper");
        return new NodeScenario();
    }

    @Override
    public Finished run(Plan plan, Trace trace, long until) {
        return Finished.of(plan, NodeRun.of(plan, trace, until));
    }
}
