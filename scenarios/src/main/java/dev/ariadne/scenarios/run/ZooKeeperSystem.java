package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.zookeeper.Release;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import dev.ariadne.scenarios.zookeeper.ZooKeeperRun;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Apache ZooKeeper as a system under test. */
final class ZooKeeperSystem implements TestedSystem {
    private static final String VERSION = "version";

    @Override
    public boolean hasScenario(String name) {
        return name.equals(ZooKeeper.NAME);
    }

    @Override
    public PlanSource scenario(String name, @Nullable String version, List<String> known) {
        return new ZooKeeper(version == null ? ZooKeeper.USUAL_VERSION : version, known);
    }

    @Override
    public void prepare(Plan plan) throws IOException {
        String version = plan.knobs().get(VERSION);
        if (version != null) {
            Release.of(version);
        }
    }

    @Override
    public Finished run(Plan plan, Trace trace, long until) {
        ZooKeeperRun run = ZooKeeperRun.of(plan, trace, until);
        return new Finished(
                run.sim(),
                new RunReport(
                        plan,
                        trace.hashText(),
                        run.violation(),
                        run.counts(),
                        run.situations(),
                        run.effects(),
                        run.history()),
                null);
    }
}
