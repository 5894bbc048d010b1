package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.story.Warnings;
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

    // After the last new kind of failure, the batch stops at the first of these limits. They count simulated work and
    // not real time, so the
    // same seeds run on every computer.
    private static final int REPEATS_MAX = 10;
    private static final int SEEDS_MAX = 100;
    private static final long EVENTS_MAX = 5_000_000;

    /** An event of a machine costs about as much as this number of events of a {@code Host} program. */
    private static final int MACHINE_COST = 50;

    /** The seeds that failed in one way, and the run of the first. */
    record Group(RunResult first, List<Long> seeds) {}

    private final Batch.Listener progress;
    private final long repeatedSeed;
    private final boolean keepsGoing;

    private final Map<FailureKind, Group> groups = new LinkedHashMap<>();
    private final Map<Long, List<String>> warnings = new TreeMap<>();
    private final TreeMap<Long, TestAbortedException> skipped = new TreeMap<>();
    private final Coverage coverage = new Coverage();
    private @Nullable RunResult repeated;

    private int repeatsSinceNew;
    private int seedsSinceNew;
    private long eventsSinceNew;

    /** @param repeatedSeed the seed whose run is kept for the determinism check */
    BatchResults(Batch.Listener progress, long repeatedSeed, boolean keepsGoing) {
        this.progress = progress;
        this.repeatedSeed = repeatedSeed;
        this.keepsGoing = keepsGoing;
    }

    @Override
    public void at(int ended, int failed) {
        if (keepsGoing || groups.isEmpty()) { // otherwise the batch is about to stop
            progress.at(ended, failed);
        }
    }

    @Override
    public boolean ended(Sim sim) {
        RunResult run = RunResult.of(sim, null);
        repeated = run.seed() == repeatedSeed ? run : repeated;
        TestAbortedException assumption = run.assumption();
        if (assumption != null) {
            skipped.put(run.seed(), assumption);
        } else {
            coverage.add(sim);
            if (!sim.warnings().isEmpty()) {
                warnings.put(run.seed(), sim.warnings());
            }
        }
        seedsSinceNew++;
        group(run);
        eventsSinceNew += sim.world().steps() * (sim.hasMachines() ? MACHINE_COST : 1);
        return assumption == null;
    }

    /** Adds a run to the group of its kind of failure, if it failed. */
    void group(RunResult run) {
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
        groups.computeIfAbsent(kind, any -> new Group(run, new ArrayList<>()))
                .seeds()
                .add(run.seed());
    }

    @Override
    public boolean hasEnough() {
        boolean isClear = repeatsSinceNew >= REPEATS_MAX || seedsSinceNew >= SEEDS_MAX || eventsSinceNew >= EVENTS_MAX;
        return groups.size() >= KINDS_MAX || (!keepsGoing && !groups.isEmpty() && isClear);
    }

    List<Group> groups() {
        return List.copyOf(groups.values());
    }

    Coverage coverage() {
        return coverage;
    }

    RunResult repeated() {
        return Objects.requireNonNull(repeated);
    }

    int skipped() {
        return skipped.size();
    }

    /** Returns the assumption that failed in the lowest skipped seed. */
    TestAbortedException firstAssumption() {
        return skipped.values().iterator().next();
    }

    List<String> warnings() {
        return Warnings.ofSeeds(warnings);
    }
}
