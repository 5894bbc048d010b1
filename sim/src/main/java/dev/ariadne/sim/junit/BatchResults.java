package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Collects the runs of a batch in the order of their seeds, groups the failures by kind, and decides when more seeds would add little. */
final class BatchResults implements Batch.Listener {
    private static final int KINDS_MAX = 10;

    // After the last new kind of failure has appeared, the batch stops as soon as it reaches one of these limits. The
    // limits count simulated work instead of real time, so the same seeds run on every computer.
    private static final int REPEATS_MAX = 10;
    private static final int SEEDS_MAX = 100;
    private static final long EVENTS_MAX = 5_000_000;

    /** An event of a machine costs about as much as this number of events of a {@code Host} program. */
    private static final int MACHINE_COST = 50;

    /**
     * The runs that failed in one way.
     *
     * @param seeds the seeds of the ordinary runs in the group
     * @param derived the seeds of the other runs, which a strategy has derived from earlier runs
     */
    record Group(RunResult first, List<Long> seeds, List<Long> derived) {}

    private Batch.Listener progress;
    private final long repeatedSeed;
    private final boolean keepsGoing;

    private final Map<FailureKind, Group> groups = new LinkedHashMap<>();
    private final Map<Long, List<String>> warnings = new TreeMap<>();
    private final TreeMap<Long, TestAbortedException> skipped = new TreeMap<>();
    private final Coverage coverage = new Coverage();
    private @Nullable RunResult repeated;

    /** The ordinary seeds that have run. */
    private final List<Long> ordinary = new ArrayList<>();

    private @Nullable Strategy strategy;

    /** The runs of the current generation that have not ended. */
    private final ArrayDeque<Branch> pending = new ArrayDeque<>();

    private int skippedRuns;
    private int endedBefore;
    private int endedInAll;
    private int repeatsSinceNew;
    private int seedsSinceNew;
    private long eventsSinceNew;

    /** @param repeatedSeed the seed whose run is kept for the determinism check */
    BatchResults(Batch.Listener progress, long repeatedSeed, boolean keepsGoing) {
        this.progress = progress;
        this.repeatedSeed = repeatedSeed;
        this.keepsGoing = keepsGoing;
    }

    /** Announces that the next runs form one generation of a strategy. The strategy then receives their results. */
    void expect(Strategy source, List<Branch> generation) {
        strategy = source;
        pending.addAll(generation);
        endedBefore = endedInAll;
    }

    /** Restarts progress reporting for the current generation only, because the total number of runs is not known. */
    void restartProgress(Batch.Listener ofGeneration) {
        progress = ofGeneration;
        endedBefore = 0;
    }

    @Override
    public void at(int ended, int failed) {
        if (keepsGoing || groups.isEmpty()) { // otherwise the batch is about to stop
            progress.at(endedBefore + ended, failed);
        }
    }

    @Override
    public boolean ended(Sim sim) {
        Branch branch = pending.poll();
        RunResult run = RunResult.of(sim, branch == null || branch.isOrdinary() ? null : sim.plan());
        endedInAll++;
        repeated = repeated == null && run.seed() == repeatedSeed ? run : repeated;
        if (run.given() == null) {
            ordinary.add(run.seed());
        }
        if (strategy != null && branch != null) {
            strategy.ended(branch, sim);
        }
        TestAbortedException assumption = run.assumption();
        if (assumption != null) {
            skipped.put(run.seed(), assumption);
            skippedRuns++;
        } else {
            coverage.add(sim, branch == null || branch.generatesFaults());
            if (!sim.warnings().isEmpty()) {
                warnings.put(run.seed(), sim.warnings());
            }
        }
        seedsSinceNew++;
        group(run);
        eventsSinceNew += sim.world().steps() * (sim.hasMachines() ? MACHINE_COST : 1);
        return assumption == null;
    }

    /** Adds the run that hung, which is the last one of the batch. */
    void hung(SeedFailure hang) {
        Branch branch = pending.poll();
        Plan given = branch == null || branch.isOrdinary() ? null : branch.asPlan();
        if (given == null) {
            ordinary.add(hang.seed());
        }
        group(new RunResult(hang.seed(), given, new Trace(), null, hang));
    }

    /** Adds a run to the group of its kind of failure, if it failed. */
    private void group(RunResult run) {
        FailureKind kind = run.kind();
        if (kind == null) {
            return;
        }
        repeatsSinceNew++;
        if (!groups.containsKey(kind)) {
            repeatsSinceNew = 0;
            seedsSinceNew = 0;
            eventsSinceNew = 0;
        }
        Group group = groups.computeIfAbsent(kind, any -> new Group(run, new ArrayList<>(), new ArrayList<>()));
        (run.given() == null ? group.seeds() : group.derived()).add(run.seed());
    }

    @Override
    public boolean hasEnough() {
        boolean isClear = repeatsSinceNew >= REPEATS_MAX || seedsSinceNew >= SEEDS_MAX || eventsSinceNew >= EVENTS_MAX;
        return groups.size() >= KINDS_MAX || (!keepsGoing && !groups.isEmpty() && isClear);
    }

    List<Group> groups() {
        return List.copyOf(groups.values());
    }

    /** Returns the seeds that were not skipped and that ran with their own generated faults. */
    List<Long> ordinarySeeds() {
        return ordinary.stream().filter(seed -> !skipped.containsKey(seed)).toList();
    }

    Coverage coverage() {
        return coverage;
    }

    RunResult repeated() {
        return Objects.requireNonNull(repeated);
    }

    int skipped() {
        return skippedRuns;
    }

    /** Returns the assumption that failed in the lowest skipped seed. */
    TestAbortedException firstAssumption() {
        return skipped.values().iterator().next();
    }

    List<String> warnings() {
        return Warnings.ofSeeds(warnings);
    }
}
