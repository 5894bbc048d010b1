package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.search.GuidedSearch;
import dev.ariadne.sim.world.Signals;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Performs the runs that a {@link GuidedSearch} chooses for a scenario, one generation after another. */
public final class GuidedFleet {
    private GuidedFleet() {}

    private record Finished(Plan plan, RunReport report, Signals signals) {}

    /**
     * Runs the search to its end.
     *
     * @param goOn checked before the first run and after each report; the search ends when it returns false
     * @param onReport receives the complete plan and the report of every run, in order and on the calling thread
     * @return the reports in that order
     */
    public static List<RunReport> run(
            PlanSource scenario,
            GuidedSearch search,
            int jobs,
            BooleanSupplier goOn,
            BiConsumer<Plan, RunReport> onReport) {
        List<RunReport> reports = new ArrayList<>();
        while (goOn.getAsBoolean()) {
            List<Branch> generation = search.nextGeneration();
            if (generation.isEmpty()) {
                break;
            }
            ParallelRuns.run(
                    generation.size(), index -> run(scenario.plan(generation.get((int) index))), jobs, (index, run) -> {
                        search.learn(
                                generation.get((int) index),
                                run.plan(),
                                run.signals(),
                                run.report().violation() == null);
                        reports.add(run.report());
                        onReport.accept(run.plan(), run.report());
                        return goOn.getAsBoolean();
                    });
        }
        return reports;
    }

    private static Finished run(Plan plan) {
        Trace trace = new Trace().withSignals();
        RunReport report = Fleet.runOne(plan, trace);
        Signals signals = Objects.requireNonNull(trace.signals());
        if (!plan.operations().isEmpty()) {
            signals.faultsEnd(
                    plan.operations().get(plan.operations().size() - 1).at());
        }
        return new Finished(plan, report, signals);
    }
}
