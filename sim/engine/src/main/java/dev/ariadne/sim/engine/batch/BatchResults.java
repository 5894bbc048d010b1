package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.finding.RunId;
import dev.ariadne.sim.engine.report.EffectsReport;
import dev.ariadne.sim.engine.report.SweepSummary;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Statistics;
import dev.ariadne.sim.engine.search.FailureRate;
import dev.ariadne.sim.engine.search.SweepCoverage;
import dev.ariadne.sim.engine.search.source.SweepRuns;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the runs of a batch in order. It passes them to its {@link TestResults}, and keeps the totals that only a batch has. */
public final class BatchResults {
    private static final int SEEDS_NAMED = 10;
    private static final String WITH_PLAN = " with a plan";

    private final Runner runner;
    private final SeedSelection selection;
    private final Statistics statistics = new Statistics();
    final TestResults test;
    final Findings findings;
    final NotChecked notChecked;
    public final RaceList races;
    final EffectsReport effects = new EffectsReport();

    /** A line with the seed and the hash of each run. */
    final List<String> hashes = new ArrayList<>();

    /** The repetition of the first run, and the warm-up run if there was one. They serve the determinism check. */
    @Nullable
    RunResult repetition;

    @Nullable
    RunResult warmUp;

    /** The summary line of a crash test, or null if the batch is not a crash test. */
    @Nullable
    String crashSummary;

    /** The coverage of the sweep, or null if the batch had none. */
    @Nullable
    SweepSummary sweep;

    /** Equals {@link #sweep}, or else is the coverage of a test that has machines but no run of the sweep. */
    @Nullable
    SweepSummary codeCoverage;

    /** Whether a run has had machines and a fault window, and the reason if the sweep has nevertheless not begun. */
    boolean suitsSweep;

    @Nullable
    String sweepObstacle;

    /** The parts of the search that the time limit has prevented. */
    public final List<String> omissions = new ArrayList<>();

    double seconds;

    /** Whether the batch has a sweep with faults that it has never tried. */
    boolean isExploring;

    /** The number of seeds that are a random sample: ordinary ones that are neither regression seeds nor skipped. */
    private long sampled;

    /** The sources of the failed runs that need a plan, each as the end of the phrase "2 runs". */
    private final Set<String> failedSources = new TreeSet<>();

    BatchResults(Runner runner, SeedSelection selection, Acceptance acceptance) {
        this.runner = runner;
        this.selection = selection;
        test = new TestResults(runner, acceptance, "seed");
        findings = test.findings;
        notChecked = test.notChecked;
        races = new RaceList(runner);
    }

    /**
     * Adds a run, and returns its finding if the run fails the test.
     *
     * @param isAdditional whether the run comes in addition to the seeds, so that it counts in the totals only if it fails the test
     */
    Optional<Finding> add(RunSpec spec, RunResult run, boolean isAdditional) {
        Optional<Finding> failure = test.add(spec, run, isAdditional);
        Sim sim = run instanceof Ended ended ? ended.sim() : null;
        races.add(run);
        if (sim != null && !(run instanceof Skipped)) {
            Simulator.of(sim)
                    .effects()
                    .summaries
                    .values()
                    .forEach(summary -> effects.add(summary, () -> RunId.of(run).argument(runner)));
        }
        if (isAdditional && failure.isEmpty()) {
            return failure;
        }
        if (failure.isPresent() && run.given() != null) {
            String ofOthers = spec.isDense() || spec.hasRaces() || spec.searchesDataRaces()
                    ? " of the search for races"
                    : WITH_PLAN;
            failedSources.add(spec.isSwept() ? " of the sweep" : ofOthers);
        }
        statistics.add(run, failure.isPresent());
        hashes.add(run.seed() + " " + run.trace().hashText());
        if (run instanceof Skipped) {
            return failure;
        }
        sampled += run.given() == null && !selection.regressions().contains(run.seed()) ? 1 : 0;
        suitsSweep |= sim != null && SweepRuns.suits(sim);
        return failure;
    }

    /**
     * Adds the findings and the gaps that only all runs together show.
     *
     * @param isWhole whether the batch has had all runs of its test
     */
    void complete(boolean isWhole) {
        test.noun = crashSummary == null ? test.noun : "run";
        omissions.forEach(omission -> notChecked.addOmission("The search omitted " + omission));
        test.complete(isWhole ? OptionalLong.of(test.seedsRun) : OptionalLong.empty());
    }

    /** Returns the findings that have failed a run and therefore get a report, the most serious first. */
    public List<Finding> failures() {
        return findings.all().stream()
                .filter(finding -> !finding.isAccepted && !finding.lacksOwnRun())
                .toList();
    }

    public Statistics statistics() {
        return statistics;
    }

    int skippedRuns() {
        return test.skippedRuns;
    }

    public double seconds() {
        return seconds;
    }

    public Optional<String> crashSummary() {
        return Optional.ofNullable(crashSummary);
    }

    void cover(SweepCoverage.Report report, Shard shard) {
        codeCoverage = new SweepSummary(report, shard, test.coverage.missingFaults());
        sweep = report.runs() > 0 ? codeCoverage : null;
    }

    Optional<String> obstacleLine() {
        return Optional.ofNullable(sweepObstacle)
                .map(reason -> "The sweep did not begin, because " + reason
                        + (codeCoverage == null
                                ? "; the coverage of steps, timeouts and error handlers is unknown"
                                : ""));
    }

    /** Returns whether the sweep has not begun, or has faults that it has never tried. */
    public boolean hasUntriedFaults() {
        return isExploring || sweepObstacle != null;
    }

    /** Returns how far the sweep has come, or why it has not begun. */
    List<String> progressLines() {
        List<String> lines = new ArrayList<>();
        obstacleLine().ifPresent(lines::add);
        if (codeCoverage != null) {
            lines.addAll(codeCoverage.faultLines());
        }
        return lines;
    }

    /** Returns what the sweep has tried and what it has not, or no lines if the batch had no sweep. */
    public List<String> sweepLines() {
        return codeCoverage == null || !suitsSweep
                ? List.of()
                : Stream.concat(progressLines().stream(), codeCoverage.gapLines().stream())
                        .toList();
    }

    /** Returns the list of findings, preceded by the changes of the accepted file. */
    public List<String> findingLines() {
        return Stream.concat(test.remarks.stream(), FindingLines.of(findings).lines().stream())
                .toList();
    }

    /** Returns why the accepted findings do not let the batch pass. */
    public Optional<String> objection() {
        return test.objection();
    }

    /** Returns why a batch without failures does not pass, or null if it passes. */
    public @Nullable String gap(boolean mustReachAll) {
        return verdict(mustReachAll) instanceof TestVerdict.Rejected rejected ? rejected.reason() : null;
    }

    TestVerdict verdict(boolean mustReachAll) {
        return test.verdict(mustReachAll ? Demand.REACH_ALL : Demand.SIMULATION);
    }

    /**
     * Says which runs show a finding, and how many passing seeds would confirm a fix if a random seed is among them.
     *
     * @param remarks stands between those two statements
     */
    public String frequency(Finding finding, String remarks) {
        String advice = rateOf(finding)
                .filter(any -> !finding.first.isSetupError())
                .map(rate -> "; " + rate.advice())
                .orElse("");
        return failed(finding.seeds(), finding.runs()) + remarks + advice;
    }

    /** Returns how many of the random seeds show a finding, if any does. */
    Optional<FailureRate> rateOf(Finding finding) {
        long failed = finding.seeds().stream()
                .filter(seed -> !selection.regressions().contains(seed))
                .count();
        return failed == 0 ? Optional.empty() : Optional.of(new FailureRate(failed, sampled));
    }

    /** @param seeds the ordinary seeds among the failed runs */
    String failed(List<Long> seeds, long runs) {
        if (crashSummary != null) {
            return runs + " of " + test.count(statistics.runs()) + " failed, "
                    + (seeds.isEmpty() ? "none" : seeds.size()) + " of them with an ordinary seed";
        }
        String names = seeds.stream().limit(SEEDS_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        String others = Quantities.count(runs - seeds.size(), "run")
                + (failedSources.size() == 1 ? failedSources.iterator().next() : WITH_PLAN);
        return runs + " of " + statistics.runs() + " failed: " + names + (seeds.size() > SEEDS_NAMED ? ", ..." : "")
                + (runs == seeds.size() ? "" : (seeds.isEmpty() ? "" : " and ") + others);
    }
}
