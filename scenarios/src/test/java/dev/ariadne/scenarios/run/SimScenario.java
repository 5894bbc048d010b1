package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import java.util.List;

/** Adapts a scenario to a simulation, for tests that add checks of their own. */
final class SimScenario {
    private SimScenario() {}

    /** Runs the plan for the simulation's seed, and stops at the first violation. */
    static RunReport play(Scenario scenario, Sim sim) {
        Plan plan = scenario.plan(sim.seed());
        Simulator.of(sim)
                .planned(plan.withFaults(List.of())
                        .withReseeds(Simulator.of(sim).plan().reseeds())); // the run adds its faults
        RunReport report = StoreRun.perform(sim, plan, Long.MAX_VALUE).report();
        sim.attach("history.edn", () -> JepsenWriter.print(report.history()));
        Violation violation = report.violation();
        if (violation != null) {
            // An oracle's violation belongs to no source line, least of all to this one.
            Simulator.of(sim)
                    .checks()
                    .violated(violation.oracle(), violation.detail(), new FailureKind.NoStack(violation.what(), null));
        }
        sim.always("decided", report.counts().get(Count.UNDECIDED) == 0, () -> "the checker gave up");
        return report;
    }
}
