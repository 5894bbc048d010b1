package dev.ariadne.sim.engine.diagnosis;

import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.shrink.RunBudget;
import dev.ariadne.sim.engine.shrink.Shrunk;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.harness.Simulator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Gives each finding a {@link FirstReport} during the search, and completes that report after the search. */
public final class BatchReports {
    /** The share of the remaining time in which a first report may shrink. A larger share leaves less time to find a second bug. */
    private static final int SHRINKING_PERCENT = 50;

    private final Runner runner;
    private final Options options;
    private final Deadline deadline;
    private final long shrinkBudget;

    /** The first report of each finding's first run. The search threads read this map. */
    private final Map<RunResult, FirstReport> first = new ConcurrentHashMap<>();

    private final Map<FindingId, SimilarFailures> similar = new LinkedHashMap<>();

    public BatchReports(Runner runner, Options options, Deadline deadline) {
        this.runner = runner;
        this.options = options;
        this.deadline = deadline;
        shrinkBudget = options.shrinkBudget(true);
    }

    /** Receives each run that fails the test, in order. A cheap test without a deadline needs no first report, because its complete report follows soon. */
    public void add(RunResult run, Finding finding, Set<FindingId> others, boolean isCostly) {
        similar.computeIfAbsent(finding.id, any -> new SimilarFailures()).add(run);
        if (finding.runs() == 1 && suitsFirstReport(run) && (isCostly || options.hasDeadline())) {
            RunBudget budget = RunBudget.of(shrinkBudget, deadline.share(SHRINKING_PERCENT));
            Variants variants = new Variants(runner, budget).avoiding(others);
            Diagnoser diagnoser = new Diagnoser(runner, shrinkBudget, options).ofFirstReport();
            first.put(run, new FirstReport(variants, diagnoser, run.asEnded(), deadline, isCostly));
        }
    }

    private boolean suitsFirstReport(RunResult run) {
        return run instanceof Failed failed && Simulator.of(failed.sim()).hasMachines() && !options.isCommandLine();
    }

    /** Returns the task that writes a run's first report if {@link #add} has selected the run by then, or null if the run needs no report. */
    public @Nullable Runnable followUpOf(RunResult run) {
        return suitsFirstReport(run) ? () -> Optional.ofNullable(first.get(run)).ifPresent(FirstReport::begin) : null;
    }

    /** @param end the end of this report's share of the time */
    public Diagnosis complete(Finding finding, Set<FindingId> others, Deadline end) {
        RunResult failed = finding.failedRun();
        SimilarFailures alike = similar.getOrDefault(finding.id, new SimilarFailures());
        Diagnoser diagnoser = new Diagnoser(runner, shrinkBudget, options)
                .inBatch(others, deadline)
                .until(end);
        FirstReport begun = first.get(failed);
        if (begun != null) {
            diagnoser.reusing(begun.runs());
        }
        Optional<TracedRun> traced = begun != null
                        && (failed.isCostly()
                                || begun.shrunk().source() == Shrunk.Source.BRIEF
                                || shrinkBudget == 0
                                || end.hasPassed())
                ? begun.finish()
                : Optional.empty();
        if (begun == null || traced.isEmpty()) {
            return diagnoser.ofBatch(failed, alike);
        }
        return (options.hasDeadline() ? diagnoser.withLoadedClasses() : diagnoser)
                .resume(failed.asEnded(), begun.shrunk(), traced.get(), alike);
    }
}
