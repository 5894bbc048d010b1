package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.batch.FailureKind;
import dev.ariadne.sim.batch.FinishedRun;
import dev.ariadne.sim.batch.Search;
import dev.ariadne.sim.batch.Seeds;
import dev.ariadne.sim.batch.Strategy;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Signals;
import dev.ariadne.sim.world.Trace;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A run of a scenario within a {@link Search}.
 *
 * @param report has no history, and its plan has no faults or operations, so that a batch can keep all its reports
 */
public record ScenarioRun(Plan plan, Trace trace, RunReport report, List<DiskCallLog.Call> diskCalls)
        implements FinishedRun {
    /** Runs consecutive seeds until the listener returns false, and returns their reports in order. */
    public static List<RunReport> ofSeeds(
            PlanSource scenario, long from, long count, int jobs, Predicate<RunReport> listener) {
        List<RunReport> reports = new ArrayList<>();
        new Search<ScenarioRun>(
                        (branch, trace) -> of(scenario.plan(branch.given().seed()), trace), new Search.Limits(jobs))
                .run(
                        Strategy.ofSeeds(Seeds.range(from, count)),
                        (branch, run, group) -> reports.add(run.report) && listener.test(run.report));
        return reports;
    }

    /** Runs a plan, and measures its processor time. An exception becomes a violation, so that its seed can be replayed like any other. */
    public static ScenarioRun of(Plan plan, Trace trace) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begun = threads.getCurrentThreadCpuTime();
        RunReport report;
        try {
            report = Run.of(plan, trace);
        } catch (RuntimeException | AssertionError e) {
            UnsupportedPlatformException.throwIfCauseOf(e);
            report = broken(plan, e);
        }
        report.counts().add(Count.CPU_MICROS, (threads.getCurrentThreadCpuTime() - begun) / 1_000);
        Signals signals = trace.signals();
        if (signals != null && !plan.operations().isEmpty()) {
            signals.faultsEnd(
                    plan.operations().get(plan.operations().size() - 1).at());
        }
        return new ScenarioRun(plan, trace, report.withoutHistory(), report.diskCalls());
    }

    private static RunReport broken(Plan plan, Throwable cause) {
        StackTraceElement[] stack = cause.getStackTrace();
        String where = stack.length == 0 ? "" : " at " + stack[0];
        Violation violation = new Violation("Simulator", 0, 0, cause + where);
        return new RunReport(
                plan,
                "none",
                violation,
                new Counts(),
                new TreeMap<>(),
                new TreeMap<>(),
                new History(List.of()),
                List.of());
    }

    @Override
    public @Nullable FailureKind kind() {
        return report.violation() == null ? null : report.violation().kind();
    }

    @Override
    public boolean hasPassed() {
        return report.violation() == null;
    }
}
