package dev.ariadne.sim.batch;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.BatchTally;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.report.SweepSummary;
import dev.ariadne.sim.run.FailureKind;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.run.RunResult.Passed;
import dev.ariadne.sim.run.RunResult.Skipped;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.run.Statistics;
import dev.ariadne.sim.search.FailureRate;
import dev.ariadne.sim.search.SweepCoverage;
import dev.ariadne.sim.search.strategy.SweepingStrategy;
import dev.ariadne.sim.settings.Options;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the runs of a batch in order, groups their failures, decides when more seeds would add little, and summarizes the runs. */
public final class BatchResults {
    private static final int SEEDS_NAMED = 10;
    private static final int KINDS_MAX = 10;

    // After the last new kind of failure has appeared, the batch stops as soon as it reaches one of these limits. The
    // limits count simulated work instead of real time, so the same seeds run on every computer.
    private static final int REPEATS_MAX = 10;
    private static final int SEEDS_MAX = 100;
    private static final long EVENTS_MAX = 5_000_000;

    /** The sweep continues until it has tried all its faults, unless this many runs in a row repeat known failures and so can show nothing else. */
    private static final int STREAK_MAX = 10;

    private static final Comparator<Ended> SHORTEST_WITH_FAULTS = Comparator.comparing(
                    (Ended run) -> run.plan().faults().isEmpty())
            .thenComparingLong(run -> Simulator.of(run.sim()).schedule().passes());

    private final long firstSeed;
    private final List<Long> regressions;
    private final boolean keepsGoing;
    private final int kindsMax;
    private final int failuresMax;
    private final BatchTally tally = new BatchTally();
    private final Statistics statistics = new Statistics();
    private final Coverage coverage = new Coverage();
    private final BatchWarnings warnings;
    final ToleratedList tolerated;
    private final TreeMap<Long, RuntimeException> skipped = new TreeMap<>();
    final FailureGroups<RunResult> groups = new FailureGroups<>();

    /** The parts of the search that have chosen the first run of each kind of failure. */
    final Map<FailureKind, List<String>> origins = new LinkedHashMap<>();

    /** A line with the seed and the hash of each run. */
    final List<String> hashes = new ArrayList<>();

    /** The first run of the first seed, and the extra run before it if there was one. They serve the determinism check. */
    @Nullable
    RunResult repeated;

    @Nullable
    RunResult warmUp;

    /** Whether the warm-up has ended after a costly boot, so that the search begins with the sweep. */
    boolean hasShortWarmUp;

    /** The run that checks determinism after a short warm-up. A run with faults takes precedence. */
    @Nullable
    Ended shortestCostlyRun;

    /** For each kind of failure that a random seed has found first, that seed. */
    final List<Long> firstFailedSeeds = new ArrayList<>();

    /** The summary line of the batch's {@code Strategy}, or null if the batch ran ordinary seeds. */
    @Nullable
    String strategy;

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
    final List<String> omissions = new ArrayList<>();

    double seconds;

    /** Whether the batch has a sweep with faults that it has never tried. */
    boolean isExploring;

    private final Map<FailureKind, SimilarFailures> similar = new LinkedHashMap<>();
    private int streak;

    /** Whether a random seed has run past a known finding, so that only its plan replays it. */
    private boolean hasContinuedSeeds;

    /** The number of seeds that are a random sample: ordinary ones that are neither regression seeds nor skipped. */
    private long sampled;

    private boolean hasConcurrentOwnCode;

    /** The number of runs after the seeds that have searched for data races, and whether the last of them has failed. */
    private int dataRaceRuns;

    private boolean hasDataRace;

    private int denseRuns;
    private int failedDenseRuns;
    private long stalls;
    private boolean isStrict;
    private boolean hasHung;
    private int skippedRuns;
    private int kinds;
    private int repeatsSinceNew;
    private int seedsSinceNew;
    private long eventsSinceNew;

    BatchResults(Runner runner, long firstSeed, List<Long> regressions, Options options) {
        warnings = new BatchWarnings(runner);
        tolerated = new ToleratedList(runner);
        this.firstSeed = firstSeed;
        this.regressions = regressions;
        failuresMax = options.number(SimOption.FAILURES, 999_999_999, Integer.MAX_VALUE);
        keepsGoing = options.isOn(SimOption.KEEP_GOING, options.isCommandLine() || failuresMax < Integer.MAX_VALUE);
        // A test explains every kind of failure, whereas the command line only lists most of them.
        kindsMax = options.isCommandLine() ? Integer.MAX_VALUE : KINDS_MAX;
    }

    /** Adds a run, and returns its group if it failed. */
    @Nullable
    Group<RunResult> add(Branch branch, RunResult run) {
        FailureKind kind = run.kind();
        Group<RunResult> group = kind == null ? null : groups.add(kind, run, run.seed(), run.given() == null);
        if (kind != null) {
            origins.putIfAbsent(kind, branch.origins());
        }
        if (group != null && group.size() == 1 && branch instanceof Branch.Fresh) {
            firstFailedSeeds.add(run.seed());
        }
        addRun(run);
        if (!(run instanceof Ended ended)) {
            tally.add(null, run.failure());
            hasHung = true;
            return group;
        }
        Sim sim = ended.sim();
        tally.add(sim, run.failure());
        repeated = repeated == null && run.seed() == firstSeed && !(branch instanceof Branch.Swept) && !branch.isDense()
                ? run
                : repeated;
        if (hasShortWarmUp && branch instanceof Branch.Swept) {
            shortestCostlyRun =
                    shortestCostlyRun == null ? ended : Comparators.min(shortestCostlyRun, ended, SHORTEST_WITH_FAULTS);
        }
        suitsSweep |= SweepingStrategy.suits(sim);
        isStrict |= Simulator.of(sim).alarms().isStrict();
        hasConcurrentOwnCode |= Simulator.of(sim).schedule().hasConcurrentOwnCode();
        if (run instanceof Skipped aborted) {
            skipped.put(run.seed(), aborted.assumption());
            skippedRuns++;
        } else {
            coverage.add(sim, branch.generatesFaults() || branch instanceof Branch.Swept);
            addObservations(run, sim);
        }
        boolean hidesOthers =
                group != null && group.size() > 1 && !Simulator.of(sim).alarms().hasOnlyKnownFindings();
        hasContinuedSeeds |= branch instanceof Branch.Fresh && !branch.isOrdinary() && !branch.searchesDataRaces();
        streak = hidesOthers ? streak + 1 : 0;
        if (group != null && sim.hasMachines()) {
            similarTo(group).add(run, branch instanceof Branch.Swept);
        }
        seedsSinceNew++;
        repeatsSinceNew += group == null ? 0 : 1;
        if (group != null && group.size() == 1) {
            kinds++;
            repeatsSinceNew = 0;
            seedsSinceNew = 0;
            eventsSinceNew = 0;
        }
        eventsSinceNew += sim.world().steps() * ended.eventCost();
        return group;
    }

    private void addObservations(RunResult run, Sim sim) {
        warnings.add(run, sim);
        tolerated.add(RunId.of(run), sim);
    }

    /** Adds a dense run, and returns its group if it fails the test. Only such a run counts in the totals of the batch. */
    @Nullable
    Group<RunResult> addDenseRun(Branch branch, RunResult run) {
        denseRuns++;
        stalls += run instanceof Ended ended ? DenseRuns.stallsOf(ended.sim()) : 0;
        failedDenseRuns += run.failure() == null ? 0 : 1;
        if (run.failure() != null && isStrict) {
            return add(branch, run);
        } else if (run.failure() != null) {
            warnings.addFailure(run);
        } else if (run instanceof Passed passed) {
            addObservations(run, passed.sim());
        }
        return null;
    }

    /** Returns the number of runs in the totals that are not dense runs. */
    long seedsRun() {
        return statistics.runs() - (isStrict ? failedDenseRuns : 0);
    }

    SimilarFailures similarTo(Group<RunResult> group) {
        return similar.computeIfAbsent(group.kind(), any -> new SimilarFailures());
    }

    /** Returns whether the test's own code has run in several threads. */
    boolean hasConcurrentOwnCode() {
        return hasConcurrentOwnCode;
    }

    /** Returns whether the batch may report a further failure. A run that hangs ends the batch. */
    boolean acceptsFailures() {
        return !hasHung && kinds < kindsMax && statistics.failures() < failuresMax;
    }

    /** Adds a run that has searched for data races, and returns its group if it has a new kind of failure. Only that run counts in the totals of the batch. */
    @Nullable
    Group<RunResult> addDataRaceRun(RunResult run) {
        dataRaceRuns++;
        hasDataRace = run.failure() != null
                && groups.inOrder().stream().noneMatch(group -> group.kind().equals(run.kind()));
        return hasDataRace ? add(Branch.ofDataRaces(run.seed()), run) : null;
    }

    private void addRun(RunResult run) {
        statistics.add(run);
        hashes.add(run.seed() + " " + run.trace().hashText());
        sampled += run.given() == null && !(run instanceof Skipped) && !regressions.contains(run.seed()) ? 1 : 0;
    }

    /** Completes a batch whose first seed was to run last. If the batch ended early, that seed has passed only as the warm-up run. */
    void addWarmUp(RunResult run) {
        if (repeated == null) {
            addRun(run);
        }
        Collections.rotate(hashes, 1);
    }

    /** Returns whether the batch will stop soon because it has found a failure. */
    boolean isEnding() {
        return endsWithFailure() && (!isExploring || streak >= STREAK_MAX);
    }

    /** Returns whether a run has failed in a batch that need not run all its seeds. */
    boolean endsWithFailure() {
        return !keepsGoing && kinds > 0;
    }

    boolean isComplete() {
        boolean isClear = repeatsSinceNew >= REPEATS_MAX || seedsSinceNew >= SEEDS_MAX || eventsSinceNew >= EVENTS_MAX;
        return !acceptsFailures() || (isEnding() && isClear);
    }

    public List<Group<RunResult>> largestFirst() {
        return groups.largestFirst();
    }

    public Statistics statistics() {
        return statistics;
    }

    boolean isStrict() {
        return isStrict;
    }

    int skippedRuns() {
        return skippedRuns;
    }

    List<String> warnings() {
        return warnings.lines();
    }

    public double seconds() {
        return seconds;
    }

    public Optional<String> strategy() {
        return Optional.ofNullable(strategy);
    }

    void cover(SweepCoverage.Report report, Shard shard) {
        codeCoverage = new SweepSummary(report, shard, coverage.missingFaults());
        sweep = report.runs() > 0 ? codeCoverage : null;
    }

    /** Returns how far the sweep has come, or why it has not begun. */
    List<String> progressLines() {
        List<String> lines = new ArrayList<>();
        if (sweepObstacle != null) {
            lines.add("The sweep did not begin, because " + sweepObstacle
                    + (codeCoverage == null ? "; the coverage of steps, timeouts and error handlers is unknown" : ""));
        }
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

    /** Returns why a batch without failures does not pass, or null if it passes. */
    @Nullable
    String gap(boolean mustReachAll) {
        BatchReport report = tally.report();
        String inSeeds = " in " + count(statistics.runs());
        if (coverage.lacksFaults()) {
            return "None of the requested faults happened" + inSeeds
                    + ". Keep the clients busy for longer, run more seeds, or request other faults.";
        } else if (!coverage.unreachedLines().isEmpty()) {
            return "No machine sent a message or used its disk at " + String.join(" or ", coverage.unreachedLines())
                    + inSeeds
                    + ", so the action of sim.at never ran. Name a line that makes such a call, directly or through other methods.";
        } else if (coverage.lacksCompletedOperations()) {
            return "Every client operation failed" + inSeeds + ". Replay a seed with -Dsim.seed=" + firstSeed
                    + ", and read the exceptions in the client's log.";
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
        return null;
    }

    /**
     * Says which runs are in a group, and how many passing seeds would confirm a fix if a random seed is among them.
     *
     * @param remarks stands between those two statements
     */
    public String frequency(Group<RunResult> group, String remarks) {
        String advice = rateOf(group).map(rate -> "; " + rate.advice()).orElse("");
        return failed(group.seeds(), group.derived().size()) + remarks + advice;
    }

    /** Returns how many of the random seeds have failed in the way of a group, if any has. */
    Optional<FailureRate> rateOf(Group<RunResult> group) {
        long failed = group.seeds().stream()
                .filter(seed -> !regressions.contains(seed))
                .count();
        return failed == 0 ? Optional.empty() : Optional.of(new FailureRate(failed, sampled));
    }

    List<String> summary(String test) {
        BatchReport report = tally.report();
        List<Long> failed = strategy == null && sweep == null && denseRuns == 0
                ? report.failures().stream().map(SeedFailure::seed).toList()
                : groups.inOrder().stream()
                        .flatMap(group -> group.seeds().stream())
                        .toList();
        List<String> lines = new ArrayList<>(coverage.lines());
        if (strategy != null) {
            lines.add(strategy);
        }
        lines.addAll(progressLines());
        if (denseRuns > 0) {
            lines.add(
                    "Dense runs: " + (denseRuns - failedDenseRuns) + " of " + Quantities.count(denseRuns, "further run")
                            + " passed, with " + Quantities.count(stalls, "stall"));
        }
        if (dataRaceRuns > 0 && statistics.failures() == 0) {
            lines.add("Data races: " + Quantities.count(dataRaceRuns, "further run") + " passed");
        }
        omissions.forEach(omission -> lines.add("Not run: " + omission));
        lines.addAll(tolerated.summary());
        if (codeCoverage != null) {
            lines.addAll(codeCoverage.gapLines());
        }
        if (skippedRuns > 0) {
            lines.add("Skipped: " + count(skippedRuns) + " ("
                    + skipped.values().iterator().next().getMessage() + ")");
        }
        List<String> never = report.never();
        if (coverage.hasRequestedKinds()) {
            // The faults come last, under their names in plans. An earlier line lists them under the names that the
            // test uses.
            never = never.subList(0, never.size() - report.faults().never().size());
        }
        if (!never.isEmpty()) {
            lines.add("Never reached: " + String.join(", ", never));
        }
        lines.addAll(warnings());
        lines.replaceAll(line -> "  " + line);
        String result = statistics.failures() == 0
                ? count(statistics.runs() - skippedRuns) + " passed"
                : failed(failed, report.failures().size() - failed.size());
        lines.add(
                0,
                test + ": " + result + " (" + Quantities.count(report.events(), "event") + ", "
                        + Quantities.count(report.nanos() / 1_000_000_000, "simulated second") + ", "
                        + coverage.fileSystems() + "hash " + report.hash() + ")");
        return lines;
    }

    /** @param derived the number of failed runs that were not ordinary seeds */
    private String failed(List<Long> failed, int derived) {
        if (hasDataRace && statistics.failures() == 1) {
            return count(statistics.runs() - 1) + " passed, but run " + dataRaceRuns
                    + " of the search for data races failed";
        } else if (isStrict && failedDenseRuns == statistics.failures()) {
            return count(seedsRun()) + " passed, but " + derived + " of " + Quantities.count(denseRuns, "dense run")
                    + " failed";
        } else if (strategy != null) {
            return (failed.size() + derived) + " of " + count(statistics.runs()) + " failed, "
                    + (failed.isEmpty() ? "none" : failed.size()) + " of them with an ordinary seed";
        }
        String names = failed.stream().limit(SEEDS_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        String ofSweep = derived == 0
                ? ""
                : (failed.isEmpty() ? "" : " and ")
                        + (hasContinuedSeeds || hasDataRace || seedsRun() < statistics.runs()
                                ? Quantities.count(derived, "later run")
                                : Quantities.count(derived, "run") + " of the sweep");
        return (failed.size() + derived) + " of " + statistics.runs() + " failed: " + names
                + (failed.size() > SEEDS_NAMED ? ", ..." : "") + ofSweep;
    }

    private String count(long number) {
        return Quantities.count(number, strategy == null ? "seed" : "run");
    }
}
