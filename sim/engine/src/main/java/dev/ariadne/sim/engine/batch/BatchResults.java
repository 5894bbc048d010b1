package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.finding.Qualifier;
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
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.BatchTally;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the runs of a batch in order: their findings, their totals and their coverage. */
public final class BatchResults {
    private static final int SEEDS_NAMED = 10;
    private static final String WITH_PLAN = " with a plan";

    private final Runner runner;
    private final SeedSelection selection;
    private final Statistics statistics = new Statistics();
    private final TreeMap<Long, RuntimeException> skipped = new TreeMap<>();
    final Findings findings;
    final BatchTally tally = new BatchTally();
    final Coverage coverage = new Coverage();
    final NotChecked notChecked;
    public final RaceList races;
    final EffectsReport effects = new EffectsReport();

    /** A line with the seed and the hash of each run. */
    final List<String> hashes = new ArrayList<>();

    /** The first run and its repetition, and the warm-up run if there was one. They serve the determinism check. */
    @Nullable
    RunResult first;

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

    /** The failures of an earlier job that this job has not repeated. */
    List<Plan> unrepeated = List.of();

    /** Further lines for the summary. */
    final List<String> remarks = new ArrayList<>();

    double seconds;

    /** Whether the batch has a sweep with faults that it has never tried. */
    boolean isExploring;

    /** The number of runs that were not additional ones. */
    long seedsRun;

    /** The number of those runs that have reached the end of the test, or a finding that may end every run. */
    private long completeRuns;

    /** The number of seeds that are a random sample: ordinary ones that are neither regression seeds nor skipped. */
    private long sampled;

    private int skippedRuns;

    /** The sources of the failed runs that need a plan, each as the end of the phrase "2 runs". */
    private final Set<String> failedSources = new TreeSet<>();

    BatchResults(Runner runner, SeedSelection selection, Findings findings) {
        this.runner = runner;
        this.selection = selection;
        this.findings = findings;
        notChecked = new NotChecked(runner);
        races = new RaceList(runner);
    }

    /**
     * Adds a run, and returns its finding if the run fails the test.
     *
     * @param isAdditional whether the run comes in addition to the seeds, so that it counts in the totals only if it fails the test
     */
    Optional<Finding> add(RunSpec spec, RunResult run, boolean isAdditional) {
        Optional<Finding> failure = findings.decide(spec, run);
        Sim sim = run instanceof Ended ended ? ended.sim() : null;
        coverage.addSchedule(spec, run);
        races.add(run);
        if (sim != null && !(run instanceof Skipped)) {
            notChecked.add(sim);
            Simulator.of(sim)
                    .effects()
                    .summaries
                    .values()
                    .forEach(summary -> effects.add(summary, () -> RunId.of(run).argument(runner)));
        }
        if (isAdditional && failure.isEmpty()) {
            return failure;
        }
        first = first == null ? run : first;
        completeRuns += findings.acceptance.isComplete(run) ? 1 : 0;
        seedsRun += isAdditional ? 0 : 1;
        if (failure.isPresent() && run.given() != null) {
            String ofOthers = spec.isDense() || spec.hasRaces() || spec.searchesDataRaces()
                    ? " of the search for races"
                    : WITH_PLAN;
            failedSources.add(spec.isSwept() ? " of the sweep" : ofOthers);
        }
        statistics.add(run, failure.isPresent());
        tally.add(sim, failure.isPresent() ? run.failure() : null);
        hashes.add(run.seed() + " " + run.trace().hashText());
        if (run instanceof Skipped aborted) {
            skipped.put(run.seed(), aborted.assumption());
            skippedRuns++;
            return failure;
        }
        sampled += run.given() == null && !selection.regressions().contains(run.seed()) ? 1 : 0;
        if (sim != null) {
            suitsSweep |= SweepRuns.suits(sim);
            coverage.add(sim, spec.generatesFaults() || spec.isSwept());
        }
        return failure;
    }

    /**
     * Adds the findings and the gaps that only all runs together show.
     *
     * @param isWhole whether the batch has had all runs of its test
     */
    void complete(boolean isWhole) {
        RunResult anyRun = first;
        if (anyRun != null && failures().isEmpty() && runner.isUsersTest() && !mayFailEveryOperation()) {
            coverage.failures(anyRun.seed(), isWhole, seedsRun)
                    .forEach(failure -> findings.decideForBatch(failure, anyRun));
        }
        omissions.forEach(omission -> notChecked.addOmission("The search omitted " + omission));
        if (skippedRuns > 0) {
            notChecked.addOmission("An assumption skipped " + count(skippedRuns) + ": "
                    + skipped.firstEntry().getValue().getMessage());
        }
        if (!coverage.missingFaults().isEmpty()) {
            notChecked.add(new Gap(
                    Gap.Kind.OMITTED_FAULTS,
                    "These faults never happened: " + String.join(", ", coverage.missingFaults())));
        }
        BatchReport report = tally.report();
        // The faults come last, under their names in plans. The entry above has the names that the test uses.
        int faults = coverage.hasRequestedKinds() ? report.faults().never().size() : 0;
        List<String> never = report.never().subList(0, report.never().size() - faults);
        if (!never.isEmpty()) {
            notChecked.addOmission("No run reached: " + String.join(", ", never));
        }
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
        return skippedRuns;
    }

    public double seconds() {
        return seconds;
    }

    public Optional<String> crashSummary() {
        return Optional.ofNullable(crashSummary);
    }

    void cover(SweepCoverage.Report report, Shard shard) {
        codeCoverage = new SweepSummary(report, shard, coverage.missingFaults());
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

    /** If every run was skipped, throws the assumption that failed in the lowest seed. */
    void abortIfSkipped() {
        if (skippedRuns == statistics.runs()) {
            throw skipped.values().iterator().next();
        }
    }

    /** Returns the accepted findings that could explain why no operation has completed. */
    private Stream<Finding> acceptedInEveryRun() {
        return findings.accepted().stream()
                .filter(finding -> finding.isOfBatch() || finding.runs() >= seedsRun - skippedRuns);
    }

    private boolean mayFailEveryOperation() {
        return acceptedInEveryRun()
                .anyMatch(finding -> findings.acceptance.has(finding.first, Qualifier.FAILS_EVERY_OPERATION));
    }

    /** Returns the list of findings, preceded by the changes of the accepted file. */
    public List<String> findingLines() {
        return Stream.concat(remarks.stream(), FindingLines.of(findings).lines().stream())
                .toList();
    }

    /** Returns why the accepted findings do not let the batch pass. */
    public Optional<String> objection() {
        return findings.objection(completeRuns > 0);
    }

    /** Returns why a batch without failures does not pass, or null if it passes. */
    public @Nullable String gap(boolean mustReachAll) {
        BatchReport report = tally.report();
        String inSeeds = " in " + count(statistics.runs());
        Optional<String> objection = objection();
        if (objection.isPresent()) {
            return objection.get();
        } else if (!unrepeated.isEmpty()) {
            return "The search ended before it had repeated the failure of seed "
                    + unrepeated.get(0).seed() + " from an earlier job. Raise -Dsim.time or -Dsim.cpu.";
        } else if (coverage.lacksFaults()) {
            return "None of the requested faults happened" + inSeeds
                    + ". Keep the clients busy for longer, run more seeds, or request other faults.";
        } else if (!coverage.unreachedLines().isEmpty()) {
            return "No machine sent a message or used its disk at " + String.join(" or ", coverage.unreachedLines())
                    + inSeeds
                    + ", so the action of sim.at never ran. Name a line that makes such a call, directly or through other methods.";
        } else if (coverage.lacksCompletedOperations() && !mayFailEveryOperation()) {
            return "Every client operation failed" + inSeeds + ". Replay a seed with -Dsim.seed="
                    + selection.seeds().get(0) + ", and read the exceptions in the client's log."
                    + acceptedInEveryRun()
                            .min(Comparator.comparingInt(Finding::endedRuns))
                            .map(Qualifier.FAILS_EVERY_OPERATION::advice)
                            .orElse("");
        } else if (report.isVacuous()) {
            return "The test exercised nothing" + inSeeds + ": it "
                    + (report.events() == 0 ? "never let simulated time pass." : "reached none of its checks.");
        } else if (mustReachAll && !report.never().isEmpty()) {
            return "The test has reachAll = true, but did not reach everything" + inSeeds + "."
                    + (coverage.hasRequestedKinds() && !report.faults().never().isEmpty()
                            ? " These kinds of plan lines had no effect: "
                                    + String.join(", ", report.faults().never()) + "."
                            : "");
        }
        return findings.failureOfBatch().orElse(null);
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
            return runs + " of " + count(statistics.runs()) + " failed, " + (seeds.isEmpty() ? "none" : seeds.size())
                    + " of them with an ordinary seed";
        }
        String names = seeds.stream().limit(SEEDS_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        String others = Quantities.count(runs - seeds.size(), "run")
                + (failedSources.size() == 1 ? failedSources.iterator().next() : WITH_PLAN);
        return runs + " of " + statistics.runs() + " failed: " + names + (seeds.size() > SEEDS_NAMED ? ", ..." : "")
                + (runs == seeds.size() ? "" : (seeds.isEmpty() ? "" : " and ") + others);
    }

    String count(long number) {
        return Quantities.count(number, crashSummary == null ? "seed" : "run");
    }
}
