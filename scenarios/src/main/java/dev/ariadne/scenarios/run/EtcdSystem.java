package dev.ariadne.scenarios.run;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.etcd.Etcd;
import dev.ariadne.scenarios.etcd.EtcdRun;
import dev.ariadne.scenarios.run.TestedSystem.Finished;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The etcd that is installed on this computer, as a system under test. */
final class EtcdSystem implements TestedSystem {
    @Override
    public boolean hasScenario(String name) {
        return Etcd.isScenario(name);
    }

    @Override
    public PlanSource scenario(String name, @Nullable String version, List<String> known) {
        checkArgument(version == null, "--version applies only to the scenario zookeeper; the PATH selects etcd");
        checkArgument(known.isEmpty(), "--known applies only to the scenario zookeeper");
        return new Etcd(name.equals(Etcd.SERIALIZABLE_NAME));
    }

    @Override
    public void prepare(Plan plan) throws IOException {
        Optional<String> problem = Etcd.whyUnavailable();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    @Override
    public Finished run(Plan plan, Trace trace, long until) {
        return Finished.of(plan, EtcdRun.of(plan, trace, until));
    }
}
