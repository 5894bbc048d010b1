package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.diagnosis.BatchReports;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Occurrence;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.engine.search.SweepCoverage;
import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.search.source.SavedFindings;
import dev.ariadne.sim.engine.search.source.Scheduler;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Console;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Performs the runs of a batch once, passes every result to its {@link BatchResults}, and saves the progress for the next job. */
final class BatchSearch {
    /** A batch with a deadline repeats its first run after this share of its time, because it may never reach its last seed. */
    private static final int PERCENT_BEFORE_REPETITION = 50;

    /** Only this many of the most serious findings are saved, so that the next job has time for new runs. */
    private static final int SAVED_FINDINGS_MAX = 20;

    private static final int NOTICE_WIDTH = 200;

    private final Runner runner;
    private final Options options;
    private final SeedSelection selection;
    private final long declaredSeeds;
    private final SearchTime time;
    private final BatchReports reports;
    private final BiConsumer<RunResult, Finding> onFailure;
    private final BatchResults results;
    private final StopRule stop;
    private final ProgressLine progress;
    private final @Nullable ProgressFile progressFile;
    private final SweepProgress resumed;
    private final Sources sources;
    private final Search search;
    private final EffectsFiles effectsFiles;
    private final Omissions omissions = new Omissions();

    /** Null unless the batch has a sweep and saves its progress. */
    private final @Nullable ProgramVersion version;

    private final Set<FindingId> announced = new LinkedHashSet<>();

    private volatile boolean hasResult;
    private volatile boolean isStopped;

    /** Whether the test would fail only because no fault has happened. The deadline then waits for the first faults of the sweep. */
    private volatile boolean lacksFaults;

    BatchSearch(SeedBatch batch, BiConsumer<RunResult, Finding> onFailure) {
        runner = batch.runner;
        options = batch.options;
        selection = batch.selection;
        declaredSeeds = batch.settings.seeds();
        time = batch.time;
        effectsFiles = new EffectsFiles(runner, options);
        reports = batch.reports;
        this.onFailure = onFailure;
        results = new BatchResults(runner, selection, batch.acceptance);
        stop = new StopRule(options);
        progress = runner.progress(selection.seeds().size());
        progress.endsAfter(time::left);
        progressFile = batch.progressFile;
        resumed = new SweepProgress(batch.savedProgress);
        sources = new Sources(batch, resumed);
        version = progressFile != null && sources.sweepObstacle == null
                ? new ProgramVersion(resumed, runner, options)
                : null;
        search = new Search(runner, sources.runs, runner.hang, this::ended).followingUp(reports::followUpOf);
    }

    BatchResults run() {
        if (!selection.seeds().isEmpty() && !options.time().isZero()) {
            Deadline pause = time.deadline.share(PERCENT_BEFORE_REPETITION);
            progress.warmUp(() -> warmUp(search.peek().orElseThrow()));
            search.startingWhile(() -> !isStopped
                            && (!hasResult || !(time.isUp() || (pause.hasPassed() && !sources.sweep.isUrgent()))))
                    .run(options.threads(), sources::newTrace);
            repeatFirstRun();
            search.startingWhile(() -> (!time.isUp() || needsRunsForVerdict()) && !isStopped)
                    .run(options.threads(), sources::newTrace);
        }
        progress.clear();
        results.seconds = progress.seconds();
        if (!runner.needsIsolation()) {
            results.crashSummary = sources.crashSummary();
            recordOmissions();
            recordCoverage();
            results.test.addSchedules(sources.smallTest);
            results.test.unrepeated = sources.saved.unrepeated();
            results.complete(
                    /* isWhole= */ results.omissions.isEmpty()
                            && options.shard().equals(Shard.ALL)
                            && selection.count() >= declaredSeeds);
        }
        return results;
    }

    /** No deadline prevents the runs on which the verdict depends. */
    private boolean needsRunsForVerdict() {
        return (lacksFaults && sources.sweep.lacksTrials()) || sources.threads.hasUndecidedFailure();
    }

    /**
     * The warm-up is the first run of the search. If the test checks its effects, that run has races between requests instead of faults, because they
     * find the most bugs for one start of the service. The search then begins with a second warm-up. The first run also learns the effects,
     * unless it has passed with the same code in an earlier job.
     */
    private void warmUp(RunSpec first) {
        boolean mayRace = first.picksSettings() && !first.isHarsh() && runner.isUsersTest();
        if (mayRace && effectsFiles.hasPassedFirstRun()) {
            raceAfterLearningRun(first);
        } else {
            List<RunResult> inconclusive = new ArrayList<>();
            warmUp(mayRace ? first.racingIfChecked() : first, run -> {
                if (!run.hasRacedRequests()) {
                    deliver(run);
                } else if (!addFirstRaces(first.racing(), run)) {
                    inconclusive.add(run);
                }
            });
            inconclusive.forEach(run -> decide(first, run));
        }
        if (results.warmUp == null && !isStopped && !(hasResult && time.isUp())) {
            warmUp(first, run -> deliver(run));
        }
    }

    /** Has no effect if the runner is already warm. */
    private void warmUp(RunSpec spec, Consumer<RunResult> listener) {
        runner.warmUp(
                spec,
                sources.newTrace(),
                options.threads(),
                () -> sources.sweepObstacle == null && !isStopped && !time.isUp(),
                listener);
    }

    /** If the warm-up hangs, the search repeats it, because loading the classes may have taken the time. */
    private void deliver(RunResult run) {
        results.warmUp = run;
        if (run instanceof Ended) {
            Runnable followUp = reports.followUpOf(run);
            if (search.deliver(run) && followUp != null) {
                followUp.run();
            }
        }
    }

    private void raceAfterLearningRun(RunSpec first) {
        RunSpec spec = RunSpec.withRaces(first.seed());
        warmUp(spec, run -> {
            if (run instanceof Ended) { // the search repeats a run that has hung
                var unused = addFirstRaces(spec, run);
            }
        });
    }

    /** Repeats the races of an inconclusive run with the whole stock. No deadline prevents this, because the verdict depends on it. */
    private void decide(RunSpec first, RunResult inconclusive) {
        raceAfterLearningRun(first);
        if (!inconclusive.hasPassed() && results.statistics().failures() == 0) {
            results.notChecked.addOmission(
                    "The first run does not count, because its learning may have used up a stock,"
                            + " and the same races pass without that learning. It failed with: "
                            + Abbreviation.start(inconclusive.headline(), NOTICE_WIDTH) + " To replay it: "
                            + runner.command(inconclusive, null));
        }
    }

    /** Returns false if the run is inconclusive, and therefore does not count. */
    private boolean addFirstRaces(RunSpec spec, RunResult run) {
        if (run.isInconclusive()) {
            return false;
        } else if (run instanceof Ended ended
                && run.hasPassed()
                && RunSpec.learnsBeforeRaces(run.plan())
                && Occurrence.allOf(run).isEmpty()) {
            effectsFiles.savePassedFirstRun(Simulator.of(ended.sim()).inputs());
        }
        sources.races.precededBy(spec, run);
        omissions.add(spec);
        add(spec, run, /* isAdditional= */ true);
        Runnable followUp = reports.followUpOf(run);
        if (!isStopped && followUp != null) {
            followUp.run();
        }
        return true;
    }

    /** Records a run, and returns whether the search continues. */
    private boolean ended(RunSpec spec, RunResult run) {
        omissions.add(spec);
        Scheduler.Source source = sources.runs.sourceOfOldestRun();
        if (source instanceof SavedFindings && !SavedPlans.stillSuitsTest(spec.given(), run)) {
            results.notChecked.addOmission("The failing plan of seed " + run.seed()
                    + " from an earlier job was dropped, because the test now permits fewer faults. To replay it: "
                    + runner.command(run, null));
        } else {
            add(spec, run, source.isAdditional());
        }
        return !isStopped && !runner.needsIsolation();
    }

    private void add(RunSpec spec, RunResult run, boolean isAdditional) {
        Finding failure = results.add(spec, run, isAdditional).orElse(null);
        if (version != null) {
            version.add(spec, run);
        }
        if (failure != null || !isAdditional) {
            hasResult = true;
            stop.add(run, failure);
        }
        if (failure != null && !runner.needsIsolation()) {
            sources.smallTest.stop();
            progress.clear();
            onFailure.accept(run, failure);
            announceFurtherFailures();
            reports.add(run, failure, results.findings.otherThan(failure), run.isCostly());
        }
        isStopped = stop.isMet(sources.sweep.isExploring());
        if (!stop.endsWithFailure() && !isAdditional && !isStopped) {
            progress.expectAtLeast(sources.plannedCrashes());
            progress.done(results.statistics().failures());
        }
        if (options.shrinkBudget(true) > 0) {
            time.runEnded(results.findings.failing().size());
        }
        lacksFaults =
                results.test.coverage.lacksFaults() && results.statistics().failures() == 0;
    }

    private void announceFurtherFailures() {
        for (Finding finding : results.findings.failing()) {
            if (finding.lacksOwnRun() && !options.isCommandLine() && announced.add(finding.id)) {
                Console.println(
                        "  The same run also shows: " + Abbreviation.start(finding.first.summary(), NOTICE_WIDTH));
            }
        }
    }

    /** Repeats the first run of a passing test, which {@link SeedBatch} then compares with that run. No deadline prevents this, because the verdict depends on it. */
    private void repeatFirstRun() {
        RunResult first = results.test.first;
        if (first == null
                || options.isCommandLine()
                || results.statistics().failures() > 0
                || runner.needsIsolation()) {
            return;
        }
        RunResult again = runner.withPurpose("check of determinism", () -> runner.run(first.seed(), first.given()));
        results.repetition = again;
        if (first.equals(results.warmUp) && first.failure() == null && again.failure() != null) {
            add(RunSpec.ofSeed(again.seed()), again, /* isAdditional= */ true);
        }
    }

    private void recordOmissions() {
        if (results.statistics().failures() > 0) {
            return;
        }
        boolean hasRunsLeft = search.peek().isPresent();
        results.omissions.addAll(
                omissions.list(sources, hasRunsLeft, selection.seeds().size() - results.test.seedsRun));
        if (hasRunsLeft && progressFile != null && sources.sweep.awaitsFirstTrials()) {
            results.notChecked.addOmission(
                    "This job was too short to advance the sweep. Raise -Dsim.time or -Dsim.cpu.");
        }
    }

    /** Adds the coverage and its gaps to the results, and saves the progress for the next job. */
    private void recordCoverage() {
        Optional<Sweep> sweep = sources.sweep.sweep();
        SweepCoverage.Report report =
                sweep.map(begun -> begun.report(results.test.seedsRun)).orElse(null);
        results.isExploring = sources.sweep.isExploring();
        if (results.suitsSweep && (report == null || !report.hasBegun())) {
            results.sweepObstacle = Objects.requireNonNullElseGet(sources.sweepObstacle, () -> sweepObstacle(report));
        }
        if (report != null) {
            results.cover(report, options.shard());
        }
        if (progressFile != null) {
            sweep.ifPresentOrElse(begun -> begun.save(results.test.seedsRun), resumed::keepCoverage);
            Stream<Plan> found = results.findings.all().stream()
                    .filter(finding -> !finding.isAccepted && !finding.isOfBatch())
                    .map(finding -> finding.planForNextJob)
                    .distinct()
                    .limit(SAVED_FINDINGS_MAX);
            resumed.jobEnded(
                    selection.count(),
                    Stream.concat(found, sources.saved.unrepeated().stream()).toList());
            progressFile.write(resumed);
        }
    }

    /** Returns why a requested sweep has not begun, although the test has machines and faults. */
    private String sweepObstacle(SweepCoverage.@Nullable Report report) {
        if (report != null && report.runs() > 0) {
            return "no run without faults passed";
        } else if (results.test.seedsRun >= selection.seeds().size()) {
            return "no seed was left for it";
        }
        return isStopped ? "a failure ended the search" : "the time limit was reached";
    }
}
