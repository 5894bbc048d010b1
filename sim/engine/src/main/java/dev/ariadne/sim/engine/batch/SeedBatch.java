package dev.ariadne.sim.engine.batch;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.diagnosis.BatchReports;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.report.CoveragePage;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.FirstRun;
import dev.ariadne.sim.engine.report.Nondeterminism;
import dev.ariadne.sim.engine.report.ProjectSources;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Statistics;
import dev.ariadne.sim.engine.search.FailureRate;
import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Quantities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the seeds of a test or scenario as the {@link Options} request, saves the results, and explains the failures. */
public final class SeedBatch {
    private static final String COVERAGE_PAGE = "coverage.html";

    final Runner runner;
    final Options options;

    final SearchTime time;
    final BatchReports reports;
    public final BatchSettings settings;
    final Acceptance acceptance;
    final @Nullable ProgressFile progressFile;
    final List<String> savedProgress;
    final boolean isCrashTest;
    private final SavedReports savedReports;
    private final Shard shard;
    private final boolean printsStatistics;

    private final @Nullable Path hashFile;
    private final @Nullable Path resultFolder;

    final SeedSelection selection;
    private final List<Long> seeds;

    /** The descriptions of the failures, if the batch saves its result. */
    private final List<String> descriptions = new ArrayList<>();

    private @Nullable BatchResults outcome;
    private @Nullable ResultsFile resultsFile;
    private boolean isStarted;

    public SeedBatch(Runner runner, Options options, BatchSettings settings) {
        this(runner, options, settings, Acceptance.ofSearch(runner, options), new SearchTime(options));
    }

    public SeedBatch(Runner runner, Options options, BatchSettings settings, Acceptance acceptance, SearchTime time) {
        this.settings = settings;
        this.acceptance = acceptance;
        this.runner = runner;
        this.options = options;

        String test = runner.folder.test();

        this.time = time;
        reports = new BatchReports(runner, options, time.deadline);
        savedReports = new SavedReports(runner, options);
        shard = options.shard();
        isCrashTest = options.isOn(SimOption.CRASH_AT_EVERY_DISK_CALL, settings.crashAtEveryDiskCall());
        printsStatistics = options.isOn(SimOption.STATS, false);

        hashFile = options.hashFile(test);
        resultFolder = options.path(SimOption.RESULTS);
        progressFile = ProgressFile.of(options, test, runner.folder.scope());
        savedProgress = progressFile == null ? List.of() : progressFile.read();
        selection = SeedSelection.of(settings, options, test, new SweepProgress(savedProgress));
        seeds = selection.seeds();
    }

    /** Returns the batch as a part of a test, followed by a part for each failure except the first. */
    public Stream<TestPart> parts() {
        int regressions = selection.regressions().size();
        String name = (shard.equals(Shard.ALL) ? "" : "shard " + shard + ", ")
                + (seeds.size() == 1 ? "1 seed" : seeds.size() + " seeds")
                + (regressions == 0 ? "" : ", " + regressions + " of them regressions");
        // flatMap is lazy, so the caller requests the further failures only after it has run the batch's own part.
        return Stream.of(true, false)
                .flatMap(first -> first ? Stream.of(new TestPart(name, this::check)) : furtherFailures());
    }

    private synchronized Stream<TestPart> furtherFailures() {
        if (outcome == null && isStarted) {
            return Stream.empty(); // the batch was interrupted or rejected
        }
        return failures().stream().skip(1).map(finding -> {
            RunResult run = finding.failedRun();
            return new TestPart("seed " + run.seed() + ": " + run.headline(), () -> {
                throw forConsole(finding);
            });
        });
    }

    /** Returns the findings that fail the test, the most serious first. Runs the batch first if it has not run. */
    public List<Finding> failures() {
        return outcome().failures();
    }

    /** Returns the path of the page that shows the coverage, if the batch has recorded any. */
    public Optional<String> coveragePage() {
        return Optional.of(COVERAGE_PAGE)
                .filter(any ->
                        outcome().codeCoverage != null || !outcome().effects.isEmpty())
                .map(runner.folder::pathOf);
    }

    public synchronized BatchResults outcome() {
        return outcome == null ? run(this::announce) : outcome;
    }

    private void announce(RunResult run, Finding finding) {
        if (finding.runs() == 1) {
            FailureReport.announce(run, runner);
        }
    }

    /** Runs the batch. The listener receives each failed run, and its finding. */
    public synchronized BatchResults run(BiConsumer<RunResult, Finding> onFailure) {
        isStarted = true;
        BatchResults results = runner.isolating(() -> search(onFailure));
        outcome = results;
        results.test.saveAccepted();
        if (hashFile != null) {
            OutputFolder.write(
                    hashFile, results.hashes.stream().map(line -> line + "\n").collect(Collectors.joining()));
        }
        save(results);
        Path copy = resultFolder == null ? null : resultFolder.resolve(id().stem(shard) + ".json");
        resultsFile = new ResultsFile(runner, selection, shard, results, copy);
        resultsFile.write();
        writeCoveragePage(Optional.empty());
        return results;
    }

    /** @param rejection the reason if the batch fails as a whole */
    private void writeCoveragePage(Optional<String> rejection) {
        BatchResults results = outcome();
        CoveragePage.Verdict verdict = summary().verdict(rejection);
        if (results.codeCoverage != null) {
            runner.folder.write(
                    COVERAGE_PAGE,
                    CoveragePage.html(
                            runner.folder.test(),
                            verdict,
                            results.codeCoverage,
                            results.progressLines(),
                            results.notChecked.entries(),
                            results.effects,
                            ProjectSources.of(results.test.coverage.programs)));
        } else if (!results.effects.isEmpty()) {
            runner.folder.write(COVERAGE_PAGE, CoveragePage.html(runner.folder.test(), verdict, results.effects));
        }
    }

    private BatchResults search(BiConsumer<RunResult, Finding> onFailure) {
        descriptions.clear();
        BiConsumer<RunResult, Finding> listener = onFailure.andThen((failed, finding) -> {
            if (resultFolder != null) {
                descriptions.add(runner.describe(failed, resultFolder));
            }
        });
        return new BatchSearch(this, listener).run();
    }

    private ShardResult.BatchId id() {
        return new ShardResult.BatchId(
                runner.commit(), runner.batchName(), selection.from(), selection.count(), shard.count());
    }

    private void save(BatchResults results) {
        if (resultFolder != null) {
            Statistics totals = results.statistics();
            String hash = ShardResult.combine(results.hashes);
            new ShardResult(id(), shard, totals.runs(), hash, results.seconds, descriptions, totals.lines())
                    .write(resultFolder);
        }
    }

    /**
     * Runs the batch, and prints its summary if it passes.
     *
     * @throws SimFailure with the most serious finding, or if the test is not deterministic or has exercised too little
     */
    public void check() {
        BatchResults results = outcome();
        if (seeds.isEmpty()) {
            throw new NoSeedsException("shard " + shard + ", there are more shards than seeds");
        }
        TestVerdict verdict = results.verdict(selection.mustReachAll());
        if (verdict instanceof TestVerdict.Skipped skipped) {
            throw skipped.assumption();
        }
        List<String> appendix =
                new ArrayList<>(printsStatistics ? results.statistics().tables() : List.of());
        try {
            if (failures().isEmpty()) {
                checkDeterminism().forEach(line -> appendix.add("  " + line));
            }
            if (verdict instanceof TestVerdict.Rejected rejected) {
                List<String> summary = summary().whole();
                summary.set(0, rejected.reason());
                throw new SimFailure(summary, null);
            }
        } catch (SimFailure failure) {
            descriptions.add("FAILED " + failure.getMessage());
            results.statistics().add(Statistics.RUNS, 0, 1);
            save(results);
            reject(String.valueOf(failure.getMessage()));
            throw failure;
        } finally {
            runner.folder.write(
                    BatchSummary.FILE,
                    String.join("\n", Iterables.concat(summary().whole(), appendix)) + "\n");
        }
        if (failures().isEmpty() || printsStatistics) {
            List<String> lines =
                    printsStatistics ? summary().whole() : summary().ofPassedTest();
            Console.println(String.join(System.lineSeparator(), Iterables.concat(lines, appendix)));
        }
        if (!failures().isEmpty()) {
            throw forConsole(failures().get(0));
        }
    }

    public BatchSummary summary() {
        return new BatchSummary(runner, outcome(), coveragePage());
    }

    /** Returns a remark if only the warm-up run differs from its repetitions. */
    private List<String> checkDeterminism() {
        RunResult first = outcome().test.first;
        RunResult again = outcome().repetition;
        RunResult warmUp = outcome().warmUp;
        if (first == null || again == null) {
            return List.of();
        } else if (!first.equals(warmUp)) {
            Nondeterminism.check(runner, first, again);
            return warmUp instanceof Hung ? FirstRun.check(runner, warmUp, again) : List.of();
        } else if (!first.isSameRun(again)) {
            Nondeterminism.check(runner, again, runner.run(again.seed(), again.given()));
        }
        return FirstRun.check(runner, first, again);
    }

    /** Returns the whole report of the most serious finding, and an excerpt for any other. The last one ends with the list of all findings. */
    private SimFailure forConsole(Finding finding) {
        Diagnosis diagnosis = examine(finding);
        SimFailure whole = publish(finding, diagnosis);
        SimFailure shown = failures().indexOf(finding) == 0 ? whole : FailureReport.excerpt(diagnosis, runner.folder);
        return finding.equals(Iterables.getLast(failures()))
                ? shown.followedBy(summary().ending())
                : shown;
    }

    /** Shrinks and explains the first run of a finding, and writes its files. */
    public SimFailure diagnose(Finding finding) {
        return publish(finding, examine(finding));
    }

    private Diagnosis examine(Finding finding) {
        int others = failures().size() - 1;
        long left = isCrashTest ? 0 : seeds.size() - outcome().test.seedsRun;
        String remarks = (others == 0 ? "" : "; " + Quantities.count(others, "other failure") + " reported separately")
                + (left > 0 ? "; " + left + " not run" : "");
        int undiagnosed = failures().size() - failures().indexOf(finding);
        Diagnosis diagnosis = reports.complete(
                        finding,
                        outcome().findings.otherThan(finding),
                        time.deadline.share(Math.max(1, 100 / undiagnosed)))
                .withField("Seeds", outcome().frequency(finding, remarks));
        if (!options.isCommandLine() && !finding.first.isSetupError()) {
            long confirming = outcome()
                    .rateOf(finding)
                    .map(FailureRate::seedsToConfirmFix)
                    .orElse(0L);
            diagnosis = new KeptPlans(runner).addTo(diagnosis, confirming, outcome().test.seedsRun);
        }
        return diagnosis;
    }

    private SimFailure publish(Finding finding, Diagnosis diagnosis) {
        SimFailure failure = FailureReport.publish(diagnosis, runner);
        savedReports.save(diagnosis, failure, /* hasTimeout= */ false);
        Objects.requireNonNull(resultsFile).add(finding, diagnosis, failure);
        return failure;
    }

    /** Records in the JSON results and on the coverage page that a completed batch fails as a whole, for example because it has exercised too little. */
    public void reject(String reason) {
        Objects.requireNonNull(resultsFile).reject(reason);
        writeCoveragePage(Optional.of(reason.lines().findFirst().orElse("")));
    }

    /** Signals that a shard has no seeds, so that a test framework skips the test. */
    public static final class NoSeedsException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoSeedsException(String reason) {
            super(reason, null, false, false);
        }
    }
}
