package dev.ariadne.sim.batch;

import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.run.ProgressLine;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.run.Search;
import dev.ariadne.sim.run.Strategy;
import dev.ariadne.sim.search.Sweep;
import dev.ariadne.sim.search.SweepCoverage;
import dev.ariadne.sim.search.SweepProgress;
import dev.ariadne.sim.search.strategy.SweepingStrategy;
import dev.ariadne.sim.settings.Options;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Performs the runs of a batch once: its warm-up, its seeds and its sweep, and its search for data races. It also saves the progress for the next job. */
final class BatchSearch {
    /** A batch gets one further run that searches for data races for each this many seeds. A smaller batch gets none. */
    private static final int SEEDS_PER_DATA_RACE_RUN = 10;

    private static final int DATA_RACE_RUNS_MIN = 3;

    private final Runner runner;
    private final Options options;
    private final SeedSelection selection;
    private final List<Long> seeds;
    private final StrategyChoice choice;
    private final SearchTime time;
    private final BatchReports reports;
    private final BiConsumer<RunResult, Group<RunResult>> onFailure;
    private final boolean shrinks;
    private final BatchResults results;
    private final @Nullable ProgressFile progressFile;
    private final SweepProgress resumed;

    /** The seeds that have failed in an earlier job, and that this job has not yet run. */
    private final Set<Long> unrepeatedSeeds;

    /** Both are null if the batch has no sweep. The version is also null if the batch saves no progress. */
    private @Nullable SweepingStrategy sweeping;

    private @Nullable ProgramVersion version;

    BatchSearch(
            Runner runner,
            Options options,
            SeedSelection selection,
            StrategyChoice choice,
            SearchTime time,
            BatchReports reports,
            BiConsumer<RunResult, Group<RunResult>> onFailure) {
        this.runner = runner;
        this.options = options;
        this.selection = selection;
        this.choice = choice;
        this.time = time;
        this.reports = reports;
        this.onFailure = onFailure;
        seeds = selection.seeds();
        shrinks = options.shrinkBudget(true) > 0;
        results = new BatchResults(
                runner, seeds.isEmpty() ? selection.from() : seeds.get(0), selection.required(), options);
        progressFile = ProgressFile.of(options, runner.folder.test());
        resumed = ProgressFile.readOrNone(progressFile);
        unrepeatedSeeds = new LinkedHashSet<>(resumed.failedSeeds());
    }

    BatchResults run() {
        boolean hasSweep = choice.sweepObstacle(selection).isEmpty();
        RunResult first = seeds.isEmpty()
                ? null
                : time.measureWarmUp(() -> hasSweep && choice.isOrdinary()
                        ? runner.warmUpForSweep(seeds.get(0), options.threads())
                        : runner.warmUp(seeds.get(0), null));
        results.hasShortWarmUp = first != null && first.hasStoppedAfterBoot();
        RunResult warmUp = isCostly() ? null : first;
        results.warmUp = warmUp;

        // If the warm-up run passed, its seed runs last in the batch. Comparing those two runs then checks determinism
        // without a third run. A batch with a time limit may never reach its last seed.
        boolean isDeferred = choice.isOrdinary() && !time.isLimited && warmUp != null && warmUp.failure() == null;
        List<Long> order = isDeferred ? new ArrayList<>(seeds) : seeds;
        if (isDeferred) {
            Collections.rotate(order, -1);
        }
        Strategy strategy = choice.strategy(order, selection.required().size());
        search(hasSweep ? addSweep(strategy) : strategy);
        if (isDeferred && warmUp != null) {
            results.addWarmUp(warmUp);
        } else if (!choice.isOrdinary() && !runner.needsIsolation()) {
            results.strategy = strategy.finish();
        }

        if (needsDataRaceRuns() && !time.isUp() && (!isCostly() || time.allowsReloadingClasses(false))) {
            searchDataRaces();
        } else if (needsDataRaceRuns()) {
            results.omissions.add("the search for data races, because the time limit was reached");
        }
        if (results.statistics().failures() == 0) {
            recordOmissions();
        }
        recordCoverage();
        return results;
    }

    private boolean isCostly() {
        return results.hasShortWarmUp;
    }

    private Strategy addSweep(Strategy strategy) {
        version = progressFile == null ? null : new ProgramVersion(resumed, runner, options);
        Shard shard = options.shard();
        Sweep sweep = new Sweep(selection.from(), shard.index() - 1, shard.count(), resumed);
        sweeping = new SweepingStrategy(strategy, sweep, selection.required().size(), seeds.size());
        if (isCostly()) {
            sweeping.adaptToCostlyRuns();
        } else if (time.isLimited && resumed.isResumed()) {
            sweeping.beginEarly();
        }
        return sweeping;
    }

    private void search(Strategy strategy) {
        ProgressLine progress = runner.progress(seeds.size());
        progress.endsAfter(time.left());
        time.suspendLimit(true); // the first run always takes place
        BiPredicate<Branch, RunResult> listener = (branch, run) -> ended(branch, run, progress);
        boolean isDense = runner.plans().support(SimOption.DENSE) && options.isOn(SimOption.DENSE, true);
        Strategy chosen = sweeping != null && isDense
                ? new DenseRuns(sweeping, runner, options, seeds, listener, this::configure, this::hasTimeForDataRaces)
                : strategy;
        if (!options.time().isZero()) {
            configure(new Search(runner, chosen, runner.hang, listener))
                    .run(options.threads(), chosen::newTrace, progress::expectAtLeast);
        }
        progress.clear();
        runner.completeWarmUp();
        results.seconds = progress.seconds();
    }

    /** Records a run, and returns whether the search continues. */
    private boolean ended(Branch branch, RunResult run, ProgressLine progress) {
        if (branch instanceof Branch.Fresh && !branch.isDense()) {
            unrepeatedSeeds.remove(run.seed());
        }
        Group<RunResult> group = branch.isDense() ? results.addDenseRun(branch, run) : results.add(branch, run);
        if (version != null) {
            version.add(branch, run);
        }
        results.isExploring = sweeping != null && sweeping.isExploring();
        if (group != null) {
            progress.clear();
            report(run, group);
        }
        if (!results.endsWithFailure()) {
            if (!branch.isDense()) {
                progress.done(results.statistics().failures());
            }
        } else if (shrinks && group != null && !run.isCostly()) {
            time.reserveForReports();
        }
        time.reserve(reservedSeconds(progress.seconds()));
        // A costly test has no other run with faults, and a resumed job must advance.
        time.suspendLimit((isCostly() || resumed.isResumed()) && sweeping != null && sweeping.awaitsFirstFaults());
        // A costly run that is already in progress is worth its result.
        return !results.isComplete() && (isCostly() || time.allowsRun()) && !runner.needsIsolation();
    }

    private void recordOmissions() {
        if (time.isLimited && !choice.crashes && results.seedsRun() < seeds.size()) {
            results.omissions.add(
                    0,
                    Quantities.count(seeds.size() - results.seedsRun(), "seed")
                            + ", because the time limit was reached");
        }
        unrepeatedSeeds.forEach(seed -> results.omissions.add("seed " + seed + ", which failed in an earlier job"));
        if (sweeping != null && sweeping.earlierFailures() > 0) {
            results.omissions.add(Quantities.count(sweeping.earlierFailures(), "fault")
                    + " of the runs that failed in an earlier job");
        }
    }

    /** Adds the coverage and its gaps to the results, and saves the progress for the next job. */
    private void recordCoverage() {
        SweepCoverage.Report report =
                sweeping == null ? null : sweeping.report().orElse(null);
        if (results.suitsSweep && (report == null || !report.hasBegun())) {
            results.sweepObstacle = choice.sweepObstacle(selection).orElseGet(() -> sweepObstacle(report));
        }
        if (sweeping != null && report != null) {
            results.cover(report, options.shard());
        }
        if (progressFile != null && !runner.needsIsolation()) {
            if (sweeping != null && report != null) {
                sweeping.save();
            } else {
                resumed.keepCoverage();
            }
            resumed.jobEnded(
                    selection.count(),
                    Stream.concat(results.firstFailedSeeds.stream(), unrepeatedSeeds.stream())
                            .toList());
            progressFile.write(resumed);
        }
    }

    private Search configure(Search search) {
        return search.startingWhile(time::allowsRun).followingUp(reports::followUpOf);
    }

    private void report(RunResult failed, Group<RunResult> group) {
        onFailure.accept(failed, group);
        reports.add(failed, failed.isCostly(), time.deadline);
    }

    /** Returns the time that must be left when a further run starts. */
    private double reservedSeconds(double elapsed) {
        long runs = Math.max(1, results.statistics().runs());
        if (isCostly()) {
            // The run must end in time, and a passing test then repeats its shortest run.
            double ofRun = elapsed * Math.min(options.threads(), runs) / runs;
            return results.statistics().failures() == 0 ? 1.5 * ofRun : ofRun;
        }
        // Without a warm-up run, the check of determinism needs the time for one more run.
        double ofRepetition = results.warmUp == null && !options.isCommandLine() ? elapsed / runs : 0;
        return ofRepetition + (needsDataRaceRuns() ? elapsed / SEEDS_PER_DATA_RACE_RUN : 0);
    }

    /** Returns why a requested sweep has not begun, although the test has machines and faults. */
    private String sweepObstacle(SweepCoverage.@Nullable Report report) {
        if (report != null && report.runs() > 0) {
            return "no run without faults passed";
        } else if (results.seedsRun() >= seeds.size()) {
            return "no seed was left for it";
        }
        return results.statistics().failures() > 0 ? "a failure ended the search" : "the time limit was reached";
    }

    private boolean hasTimeForDataRaces() {
        return results.statistics().failures() == 0 || time.allowsReloadingClasses(shrinks);
    }

    /** After a failure, only a batch with a time limit searches for data races, because its user has chosen how long to wait. */
    private boolean needsDataRaceRuns() {
        return results.hasConcurrentOwnCode()
                && (results.statistics().failures() == 0 || (time.isLimited && results.acceptsFailures()))
                && hasTimeForDataRaces()
                && selection.count() >= SEEDS_PER_DATA_RACE_RUN
                && !choice.crashes
                && runner.plans().support(SimOption.DATA_RACES)
                && options.get(SimOption.DATA_RACES).isEmpty();
    }

    /** Repeats the first seeds with switch points at plain fields. The ordinary runs stay as they are, so a seed always means the same run. */
    private void searchDataRaces() {
        List<Branch> runs = seeds.stream()
                .limit(Math.max(DATA_RACE_RUNS_MIN, results.statistics().runs() / SEEDS_PER_DATA_RACE_RUN))
                .map(Branch::ofDataRaces)
                .toList();
        Search.of(runner, Strategy.of(runs), options.threads(), run -> {
            if (sweeping != null && run instanceof Ended ended) {
                sweeping.observe(ended);
            }
            Group<RunResult> group = results.addDataRaceRun(run);
            if (group != null) {
                report(run, group);
            }
            return group == null && !time.isUp();
        });
    }
}
