package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.story.Warnings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Collects the warnings and failed assumptions of a batch. */
final class SeedOutcomes implements Batch.Listener {
    private final Batch.Listener progress;
    private final Map<Long, List<String>> warnings = new TreeMap<>();
    private final TreeMap<Long, TestAbortedException> skipped = new TreeMap<>();

    SeedOutcomes(Batch.Listener progress) {
        this.progress = progress;
    }

    /** Returns the failed assumption that the given exception stands for, or null if it is a failure. */
    static @Nullable TestAbortedException assumption(@Nullable Throwable thrown) {
        if (thrown instanceof TestAbortedException aborted) {
            return aborted;
        }
        boolean isOfJunit4 =
                thrown != null && thrown.getClass().getName().equals("org.junit.AssumptionViolatedException");
        return isOfJunit4 ? new TestAbortedException(String.valueOf(thrown), thrown) : null;
    }

    /** Aborts the JUnit test if a failed assumption ended the run. */
    static void abortIfSkipped(Sim run) {
        TestAbortedException assumption = assumption(run.checks().where());
        if (assumption != null) {
            throw assumption;
        }
    }

    @Override
    public void at(int ended, int failed) {
        progress.at(ended, failed);
    }

    @Override
    public boolean ended(Sim run) {
        TestAbortedException assumption = assumption(run.checks().where());
        if (assumption != null) {
            skipped.put(run.seed(), assumption);
        } else if (!run.warnings().isEmpty()) {
            warnings.put(run.seed(), run.warnings());
        }
        return assumption == null;
    }

    boolean hasSkipped(long seed) {
        return skipped.containsKey(seed);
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
