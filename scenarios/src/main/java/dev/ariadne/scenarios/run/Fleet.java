package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs consecutive seeds of a scenario in parallel.
 *
 * @deprecated use the command {@code fuzz}, or {@link Run#of} for one seed
 */
@Deprecated
public final class Fleet {
    private Fleet() {}

    public static List<RunReport> run(
            Scenario scenario, long from, long count, int jobs, BooleanSupplier goOn, Consumer<RunReport> onReport) {
        return run((PlanSource) scenario, from, count, jobs, goOn, onReport);
    }

    /** Returns the reports without their histories, which would fill the memory. The batch ends early when {@code goOn} returns false. */
    public static List<RunReport> run(
            PlanSource scenario, long from, long count, int jobs, BooleanSupplier goOn, Consumer<RunReport> onReport) {
        List<RunReport> reports = new ArrayList<>();
        ParallelRuns.<RunReport>run(
                goOn.getAsBoolean() ? count : 0,
                index -> ScenarioRunner.measure(scenario.plan(from + index), new Trace(), Long.MAX_VALUE)
                        .report(),
                jobs,
                Options.UNLIMITED,
                (index, run) -> {
                    RunReport report = new RunReport(
                            run.plan(),
                            run.hash(),
                            run.violation(),
                            run.counts(),
                            run.situations(),
                            run.effects(),
                            new History(List.of()));
                    reports.add(report);
                    onReport.accept(report);
                    return goOn.getAsBoolean();
                });
        return reports;
    }
}
