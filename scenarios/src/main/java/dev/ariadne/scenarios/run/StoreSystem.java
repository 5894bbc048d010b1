package dev.ariadne.scenarios.run;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Throwables;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.etcd.Etcd;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.run.TestedSystem.Finished;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The key-value store as a system under test. */
final class StoreSystem implements TestedSystem {
    @Override
    public boolean hasScenario(String name) {
        return true;
    }

    @Override
    public PlanSource scenario(String name, @Nullable String version, List<String> known) {
        checkArgument(version == null, "--version applies only to the scenario zookeeper");
        checkArgument(known.isEmpty(), "--known applies only to the scenario zookeeper");
        try {
            return Scenario.named(name);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    String.join(
                            ", ",
                            unknown.getMessage(),
                            NodeScenario.NAME,
                            ZooKeeper.NAME,
                            Etcd.NAME,
                            Etcd.SERIALIZABLE_NAME),
                    unknown);
        }
    }

    /**
     * Simulates the plan, and rethrows any exception from the run. The oracles report failures of the store itself, so
     * an exception means that the plan is invalid or that the simulator has a bug.
     */
    @Override
    public Finished run(Plan plan, Trace trace, long until) {
        List<StoreRun> finished = new ArrayList<>();
        Sim sim = Sim.play(started -> finished.add(StoreRun.perform(started, plan, until)), plan, Budget.USUAL, trace);
        Throwable thrown = sim.checks().where();
        if (thrown != null) {
            Throwables.throwIfUnchecked(thrown);
            throw new IllegalStateException(thrown);
        }
        return new Finished(sim, finished.get(0).report(), null);
    }
}
