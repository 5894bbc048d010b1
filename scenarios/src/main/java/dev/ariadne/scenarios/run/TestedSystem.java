package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.MachineRun;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.Internal;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A system that the command line can test, such as the key-value store, ZooKeeper or etcd. The commands {@code fuzz}, {@code
 * replay} and {@code prove} reach a system only through this interface. Its methods throw {@link
 * IllegalArgumentException} with a one-line reason if a scenario, an option or a plan is invalid.
 */
@Internal
public interface TestedSystem {
    /**
     * Returns the system that a scenario tests. An unknown name selects the store, because the store's plans may have
     * any scenario name.
     */
    static TestedSystem of(String scenario) {
        return List.of(new ZooKeeperSystem(), new EtcdSystem(), new NodeSystem(), new StoreSystem()).stream()
                .filter(system -> system.hasScenario(scenario))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Runs a plan, and records its events in an unused trace. Several threads may call this method at once.
     *
     * @param until the simulated time at which the run is abandoned with a violation
     */
    Finished run(Plan plan, Trace trace, long until);

    /** @param cause the exception that ended the run, or null */
    record Finished(Sim sim, RunReport report, @Nullable Throwable cause) {
        static Finished of(Plan plan, MachineRun run) {
            Sim sim = run.sim();
            dev.ariadne.sim.check.Violation first = sim.violation();
            RunReport report = new RunReport(
                    plan,
                    sim.world().trace().hashText(),
                    first == null ? null : new Violation(first.check(), first.at(), 0, first.detail()),
                    run.counts(),
                    new TreeMap<>(),
                    sim.nemesis().effects(),
                    run.history());
            return new Finished(sim, report, null);
        }
    }

    /** Returns whether the scenario tests this system. */
    boolean hasScenario(String name);

    /**
     * Returns a scenario's plans, without downloading anything.
     *
     * @param version the system's version, or null for the default
     * @param known texts of the violations that the runs ignore
     */
    PlanSource scenario(String name, @Nullable String version, List<String> known);

    /** Downloads the libraries that the plan needs, unless they are cached, and checks that its programs are installed. */
    default void prepare(Plan plan) throws IOException {}
}
