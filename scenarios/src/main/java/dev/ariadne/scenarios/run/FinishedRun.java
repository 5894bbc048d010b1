package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.machines.MachineRun;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.steps.StepRun;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A simulation that has ended, and its report.
 *
 * @param cause the exception that ended the run, or null
 */
record FinishedRun(Sim sim, RunReport report, @Nullable Throwable cause) {
    static FinishedRun of(Plan plan, MachineRun run) {
        return of(plan, run, sim -> Simulator.of(sim).checks().reached());
    }

    static FinishedRun of(Plan plan, MachineRun run, Function<Sim, SortedMap<String, Long>> situations) {
        Sim sim = run.sim();
        RunReport report = new RunReport(
                plan,
                sim.world().trace().hashText(),
                Violation.firstOf(sim),
                run.counts(),
                situations.apply(sim),
                sim.nemesis().effects(),
                run.history());
        return new FinishedRun(sim, report, null);
    }

    static FinishedRun of(StepRun run) {
        String hash = run.sim().world().trace().hashText();
        RunReport report = new RunReport(
                run.recordedPlan(),
                hash,
                run.violation(),
                run.counts(),
                run.situations(),
                new TreeMap<>(),
                run.history());
        return new FinishedRun(run.sim(), report, null);
    }
}
