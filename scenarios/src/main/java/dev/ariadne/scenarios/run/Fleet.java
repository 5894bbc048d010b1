package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs many seeds in parallel. Each run has its own world, so neither the order nor the number of threads affects the
 * results.
 */
public final class Fleet {
    private Fleet() {}

    /**
     * Runs consecutive seeds.
     *
     * @param goOn checked before the first run and after each report; the batch ends when it returns false
     * @param onReport called on the calling thread for every run, in order of seeds
     * @return the reports in order of seeds, without their histories, which would fill the heap in a large batch
     */
    public static List<RunReport> run(
            PlanSource scenario, long from, long count, int jobs, BooleanSupplier goOn, Consumer<RunReport> onReport) {
        List<RunReport> reports = new ArrayList<>();
        if (goOn.getAsBoolean()) {
            ParallelRuns.run(
                    count, index -> runOne(scenario.plan(from + index), new Trace()), jobs, (index, report) -> {
                        reports.add(report);
                        onReport.accept(report);
                        return goOn.getAsBoolean();
                    });
        }
        return reports;
    }

    /**
     * Runs one plan of a batch, and measures its processor time. The report has no history, and its plan has no faults
     * or operations. An exception becomes a violation, so that its seed can be replayed like any other.
     */
    public static RunReport runOne(Plan plan, Trace trace) {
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
        return report.withoutHistory();
    }

    private static RunReport broken(Plan plan, Throwable cause) {
        StackTraceElement[] stack = cause.getStackTrace();
        String where = stack.length == 0 ? "" : " at " + stack[0];
        Violation violation = new Violation("Simulator", 0, 0, cause + where);
        return new RunReport(
                plan, "none", violation, new Counts(), new TreeMap<>(), new TreeMap<>(), new History(List.of()));
    }
}
