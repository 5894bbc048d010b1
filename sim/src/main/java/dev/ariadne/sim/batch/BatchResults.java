package dev.ariadne.sim.batch;

import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.BatchTally;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.search.FailureRate;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.story.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the runs of a test's batch in order, decides when more seeds would add little, and summarizes the runs. */
final class BatchResults {
    private static final int SEEDS_NAMED = 10;
    private static final int KINDS_MAX = 10;

    // After the last new kind of failure has appeared, the batch stops as soon as it reaches one of these limits. The
    // limits count simulated work instead of real time, so the same seeds run on every computer.
    private static final int REPEATS_MAX = 10;
    private static final int SEEDS_MAX = 100;
    private static final long EVENTS_MAX = 5_000_000;

    /** An event of a machine costs about as much as this number of events of a {@code Host} program. */
    private static final int MACHINE_COST = 50;

    private final long firstSeed;
    private final boolean keepsGoing;
    private final BatchTally tally = new BatchTally();
    private final Map<Long, List<String>> warnings = new TreeMap<>();
    private final TreeMap<Long, RuntimeException> skipped = new TreeMap<>();
    private final Coverage coverage = new Coverage();
    private @Nullable RunResult repeated;

    /** The ordinary seeds that have run. */
    private final List<Long> ordinary = new ArrayList<>();

    /** The summary line of the batch's {@link Strategy}, or null if the batch ran ordinary seeds. */
    private @Nullable String strategy;

    private long runs;
    private int skippedRuns;
    private int kinds;
    private int repeatsSinceNew;
    private int seedsSinceNew;
    private long eventsSinceNew;

    /** @param firstSeed the seed whose run is kept for the determinism check */
    BatchResults(long firstSeed, boolean keepsGoing) {
        this.firstSeed = firstSeed;
        this.keepsGoing = keepsGoing;
    }

    /** Adds a run, given its group if it failed. Returns whether the batch should continue. */
    boolean add(Branch branch, RunResult run, @Nullable Group<RunResult> group) {
        Sim sim = run.sim();
        tally.add(sim, run.failure());
        runs++;
        if (run.given() == null) {
            ordinary.add(run.seed());
        }
        if (sim == null) {
            return false;
        }
        repeated = repeated == null && run.seed() == firstSeed ? run : repeated;
        RuntimeException assumption = run.assumption();
        if (assumption != null) {
            skipped.put(run.seed(), assumption);
            skippedRuns++;
        } else {
            coverage.add(sim, branch.generatesFaults());
            if (!sim.warnings().isEmpty()) {
                warnings.put(run.seed(), sim.warnings());
            }
        }
        seedsSinceNew++;
        repeatsSinceNew += group == null ? 0 : 1;
        if (group != null && group.size() == 1) {
            kinds++;
            repeatsSinceNew = 0;
            seedsSinceNew = 0;
            eventsSinceNew = 0;
        }
        eventsSinceNew += sim.world().steps() * (sim.hasMachines() ? MACHINE_COST : 1);
        boolean isClear = repeatsSinceNew >= REPEATS_MAX || seedsSinceNew >= SEEDS_MAX || eventsSinceNew >= EVENTS_MAX;
        return kinds < KINDS_MAX && !(isEnding() && isClear);
    }

    /** Returns whether the batch will stop soon because it has found a failure. */
    boolean isEnding() {
        return !keepsGoing && kinds > 0;
    }

    /** Counts the first seed if it has passed only as the warm-up run, because the batch ended early. */
    void addWarmUp() {
        if (!ordinary.contains(firstSeed)) {
            ordinary.add(firstSeed);
            runs++;
        }
    }

    void describeStrategy(String line) {
        strategy = line;
    }

    long runs() {
        return runs;
    }

    RunResult repeated() {
        return Objects.requireNonNull(repeated);
    }

    /** If every run was skipped, throws the assumption that failed in the lowest seed. */
    void abortIfSkipped() {
        if (skippedRuns == runs) {
            throw skipped.values().iterator().next();
        }
    }

    /** Returns why a batch without failures does not pass, or null if it passes. */
    @Nullable
    String gap(boolean mustReachAll) {
        BatchReport report = tally.report();
        String inSeeds = " in " + count(runs);
        if (coverage.lacksFaults()) {
            return "None of the requested faults happened" + inSeeds
                    + ". Keep the clients busy for longer, run more seeds, or request other faults.";
        } else if (coverage.lacksCompletedOperations()) {
            return "Every client operation failed" + inSeeds + ". Replay a seed with -Dsim.seed=" + firstSeed
                    + ", and read the exceptions in the client's log.";
        } else if (report.isVacuous()) {
            return "The test exercised nothing" + inSeeds + ": it "
                    + (report.events() == 0 ? "never let simulated time pass." : "reached none of its checks.");
        } else if (mustReachAll && !report.never().isEmpty()) {
            return "The test has reachAll = true, but did not reach everything" + inSeeds + ".";
        }
        return null;
    }

    /**
     * Says how many passing seeds would confirm a fix, or nothing if no ordinary seed is in the group. Regression seeds are excluded, because they
     * are not a random sample.
     */
    String advice(Group<RunResult> group, List<Long> regressions) {
        Predicate<Long> isRandom = seed -> !regressions.contains(seed) && !skipped.containsKey(seed);
        long failed = group.seeds().stream().filter(isRandom).count();
        return failed == 0
                ? ""
                : "; "
                        + new FailureRate(
                                        failed,
                                        ordinary.stream().filter(isRandom).count())
                                .advice();
    }

    List<String> summary(String test, List<Group<RunResult>> groups) {
        BatchReport report = tally.report();
        List<Long> failed = strategy == null
                ? report.failures().stream().map(SeedFailure::seed).toList()
                : groups.stream().flatMap(group -> group.seeds().stream()).toList();
        List<String> lines = new ArrayList<>(coverage.lines());
        if (strategy != null) {
            lines.add(strategy);
        }
        if (skippedRuns > 0) {
            lines.add("Skipped: " + count(skippedRuns) + " ("
                    + skipped.values().iterator().next().getMessage() + ")");
        }
        if (!report.never().isEmpty()) {
            lines.add("Never reached: " + String.join(", ", report.never()));
        }
        lines.addAll(Warnings.ofSeeds(warnings));
        lines.replaceAll(line -> "  " + line);
        String result = groups.isEmpty()
                ? count(runs - skippedRuns) + " passed"
                : failed(failed, report.failures().size() - failed.size());
        lines.add(
                0,
                test + ": " + result + " (" + Sentences.count(report.events(), "event") + ", "
                        + Sentences.count(report.nanos() / 1_000_000_000, "simulated second") + ", "
                        + coverage.fileSystems() + "hash " + report.hash() + ")");
        return lines;
    }

    /** @param derived the number of failed runs that were not ordinary seeds */
    String failed(List<Long> failed, int derived) {
        if (strategy != null) {
            return (failed.size() + derived) + " of " + count(runs) + " failed, "
                    + (failed.isEmpty() ? "none" : failed.size()) + " of them with an ordinary seed";
        }
        String names = failed.stream().limit(SEEDS_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        return failed.size() + " of " + runs + " failed: " + names + (failed.size() > SEEDS_NAMED ? ", ..." : "");
    }

    private String count(long number) {
        return Sentences.count(number, strategy == null ? "seed" : "run");
    }
}
