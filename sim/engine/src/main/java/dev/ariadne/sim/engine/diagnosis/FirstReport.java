package dev.ariadne.sim.engine.diagnosis;

import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.PerformedRuns;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.shrink.BriefPlans;
import dev.ariadne.sim.engine.shrink.FaultShrinking;
import dev.ariadne.sim.engine.shrink.PlanShrinker;
import dev.ariadne.sim.engine.shrink.RacePlans;
import dev.ariadne.sim.engine.shrink.RunBudget;
import dev.ariadne.sim.engine.shrink.Shrunk;
import dev.ariadne.sim.engine.shrink.Suspects;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.text.Console;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The report that a failure gets before the search continues. It has no experiments, and uses only the classes that are already loaded. Each
 * improvement is written at once, so a job that is killed still leaves a report, a page, a trace and logs.
 */
final class FirstReport {
    private final Runner runner;
    private final Diagnoser diagnoser;
    private final Ended whole;
    private final Variants variants;
    private final Deadline deadline;
    private final boolean isCostly;
    private final Set<Plan> tried = new LinkedHashSet<>();

    /** The smallest failing run so far. */
    private Shrunk shrunk;

    /** The run that the files show, or null if no repetition has shown the failure. */
    private @Nullable TracedRun traced;

    private boolean hasBegun;

    /** @param variants has the budget for finding the minimal faults, which may be empty */
    FirstReport(Variants variants, Diagnoser diagnoser, Ended whole, Deadline deadline, boolean isCostly) {
        this.isCostly = isCostly;
        runner = variants.runner;
        this.variants = variants;
        this.deadline = deadline;
        this.diagnoser = diagnoser;
        this.whole = whole;
        shrunk = Shrunk.not(whole);
    }

    PerformedRuns runs() {
        return variants.runs;
    }

    Shrunk shrunk() {
        return shrunk;
    }

    /** Returns the traced repetition of the smallest run, or nothing if that run is not deterministic. */
    private Optional<TracedRun> traced() {
        return Optional.ofNullable(traced).filter(run -> run.result().isSameRun(shrunk.run()));
    }

    /** Writes the report. Only the first call has an effect. */
    synchronized void begin() {
        if (!hasBegun) {
            hasBegun = true;
            runner.withPurpose(Diagnoser.PURPOSE, this::writeAndShrink)
                    .ifPresent(any -> Console.println(
                            "  First report: " + runner.folder.pathOf(OutputFolder.stemOf(whole) + ".txt")));
        }
    }

    /** Returns the traced run from which the complete report can continue. */
    synchronized Optional<TracedRun> finish() {
        begin();
        return traced();
    }

    /** Writes the files of the smallest run. If no time is left for that run, the report keeps the larger one. */
    private void write() {
        Ended run = shrunk.run();
        Plan resolved = run.sim().nemesis().history().resolve(run.plan());
        if (traced().isEmpty() && !resolved.equals(run.plan())) {
            traceAgain(resolved);
        }
        if (traced().isEmpty()) {
            traceAgain(run.given());
        }
        if (traced != null && traced().isEmpty()) {
            shrunk = Shrunk.not(traced.result().asEnded());
        }
        traced().ifPresent(shown -> {
            var unused = FailureReport.publish(diagnoser.describe(whole, shrunk, shown), runner);
        });
    }

    private void traceAgain(@Nullable Plan plan) {
        if (deadline.hasPassed()) {
            return;
        }
        Ended run = shrunk.run();
        PerformedRuns.Traced again = variants.runs.traced(run.seed(), plan);
        if (run.isSameRun(again.result())) {
            traced = TracedRun.saved(runner, again, OutputFolder.stemOf(whole));
        }
    }

    /**
     * Writes the files, and finds the minimal faults of a costly run. A brief plan and the likeliest faults precede the whole run, because their runs
     * are much shorter.
     */
    private Optional<TracedRun> writeAndShrink() {
        shrunk = BriefPlans.shrink(variants, whole)
                .orElseGet(() -> Shrunk.not(RacePlans.withOwnLearning(variants, whole)));
        if (shrunk.source() == Shrunk.Source.BRIEF || !isCostly) {
            write();
            return traced();
        }
        RunBudget budget = variants.budget;
        Suspects suspects = new Suspects(whole, plan -> !budget.isOver() && tried.add(plan) && fails(plan, budget));
        suspects.tryLikeliest();
        if (tried.isEmpty() && !whole.faultsBeforeFailure().isEmpty()) {
            // Shrinking needs this run anyway. If it fails, the long run with all faults needs no trace.
            shrunk = FaultShrinking.withoutFaults(variants, whole).orElse(shrunk);
        }
        if (traced == null) {
            write();
        }
        if (traced != null && !budget.isOver()) {
            suspects.bisect();
            shrunk = PlanShrinker.shrink(variants, shrunk.run(), 1);
            write();
        }
        return traced();
    }

    /** A trace makes a run slower, so only the runs that can supply the first files have one. */
    private boolean fails(Plan plan, RunBudget budget) {
        PerformedRuns.Traced shown = traced == null ? variants.runs.traced(plan.seed(), plan) : null;
        RunResult run = shown == null ? variants.runs.result(plan) : shown.result();
        budget.charge(run, /* isTraced= */ shown != null);
        if (!(run instanceof Ended ended)
                || !variants.failsLike(run, whole)
                || !plan.faults().containsAll(run.plan().faults())) {
            return false;
        }
        shrunk = Shrunk.not(ended);
        if (shown != null) {
            traced = TracedRun.saved(runner, shown, OutputFolder.stemOf(whole));
            write();
        }
        return true;
    }
}
