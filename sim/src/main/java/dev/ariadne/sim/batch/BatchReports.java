package dev.ariadne.sim.batch;

import com.google.common.util.concurrent.Futures;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.report.Diagnosis;
import dev.ariadne.sim.run.FailureKind;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.run.RunResult.Failed;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.settings.Deadline;
import dev.ariadne.sim.settings.Options;
import dev.ariadne.sim.shrink.RunBudget;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Gives each kind of failure a {@link FirstReport} during the search, and completes that report after the search. */
final class BatchReports {
    /** The share of the remaining time in which a first report may shrink. A larger share leaves less time to find a second bug. */
    private static final int SHRINKING_PERCENT = 50;

    private final Runner runner;
    private final Options options;
    private final long shrinkBudget;

    /** The first run of each kind of failure. The search threads read this map. */
    private final Map<FailureKind, Pending> pending = new ConcurrentHashMap<>();

    /** @param report returns a first report from which the complete one can continue. The task runs only once. */
    private record Pending(RunResult failed, FutureTask<Optional<FirstReport>> report) {}

    BatchReports(Runner runner, Options options) {
        this.runner = runner;
        this.options = options;
        shrinkBudget = options.shrinkBudget(true);
    }

    /** Returns whether a run needs a first report. Any thread may call this method. */
    boolean isNew(RunResult run) {
        return run instanceof Failed failed
                && failed.sim().hasMachines()
                && !options.isCommandLine()
                && !pending.containsKey(FailureKind.of(failed.failure()));
    }

    /** Receives each failed run in order, and selects the first of each kind for a first report. */
    void add(RunResult run, boolean isCostly, Deadline deadline) {
        if (run instanceof Failed failed && isNew(failed) && !runner.needsIsolation()) {
            pending.put(
                    Objects.requireNonNull(failed.kind()),
                    new Pending(failed, new FutureTask<>(() -> begin(failed, isCostly, deadline))));
        }
    }

    /** Returns the task that writes a run's first report if {@link #add} has selected the run by then, or null if the run needs no report. */
    @Nullable
    Runnable followUpOf(RunResult run) {
        return !isNew(run) ? null : () -> pendingFor(run).ifPresent(first -> first.report.run());
    }

    private Optional<Pending> pendingFor(RunResult failed) {
        return Optional.ofNullable(pending.get(Objects.requireNonNull(failed.kind())))
                .filter(first -> first.failed.equals(failed));
    }

    /**
     * Writes a first report. If runs are costly, this method also finds the minimal faults and prints the report. A cheap test without a deadline needs
     * no first report, because its complete report follows soon.
     */
    private Optional<FirstReport> begin(Ended failed, boolean isCostly, Deadline deadline) {
        FirstReport report =
                new FirstReport(runner, new Diagnoser(runner, shrinkBudget, options).ofFirstReport(), failed);
        String text = runner.withPurpose(Diagnoser.PURPOSE, () -> {
            if (isCostly) {
                report.writeAndShrink(RunBudget.of(shrinkBudget, deadline.share(SHRINKING_PERCENT)));
            } else if (isTimed() && !deadline.hasPassed()) {
                report.write();
            }
            return report.text();
        });
        if (isCostly && report.traced().isPresent()) {
            System.out.println(text);
            return Optional.of(report);
        }
        return Optional.empty();
    }

    /** Diagnoses the first run of a kind of failure. A costly run that has a first report needs no further run after the deadline. */
    Diagnosis complete(RunResult failed, SimilarFailures similar, Deadline deadline) {
        Diagnoser diagnoser = new Diagnoser(runner, shrinkBudget, options).until(deadline);
        FirstReport first = pendingFor(failed)
                .flatMap(selected -> {
                    selected.report.run();
                    return Futures.getUnchecked(selected.report);
                })
                .orElse(null);
        if (first == null) {
            return diagnoser.ofBatch(failed, similar);
        }
        return (isTimed() ? diagnoser.withLoadedClasses() : diagnoser)
                .resume(failed.asEnded(), first.shrunk(), first.traced().orElseThrow(), similar);
    }

    private boolean isTimed() {
        return options.get(SimOption.TIME).isPresent()
                || options.get(SimOption.CPU).isPresent();
    }
}
