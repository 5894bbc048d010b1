package dev.ariadne.sim.junit;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * The result of one run.
 *
 * @param given the plan that replaced the generated one, or null
 * @param sim the finished simulation, or null if the run hung
 * @param failure null if the run passed or was skipped
 */
record RunResult(
        long seed,
        @Nullable Plan given,
        Trace trace,
        @Nullable Sim sim,
        @Nullable SeedFailure failure) {

    /** Performs one run, given a function that starts it with a listener. */
    static RunResult of(long seed, @Nullable Plan given, Trace trace, Function<Batch.Listener, BatchReport> run) {
        List<Sim> finished = new ArrayList<>();
        BatchReport report = run.apply(new Batch.Listener() {
            @Override
            public void at(int ended, int failed) {}

            @Override
            public boolean ended(Sim sim) {
                return finished.add(sim);
            }
        });
        return finished.isEmpty()
                ? new RunResult(seed, given, trace, null, report.failures().get(0))
                : of(finished.get(0), given);
    }

    static RunResult of(Sim sim, @Nullable Plan given) {
        Trace trace = sim.world().trace();
        Violation violation = sim.violation();
        Throwable where = sim.checks().where();
        SeedFailure failure = violation == null || where == null || assumption(where) != null
                ? null
                : new SeedFailure(sim.seed(), trace.hashText(), violation, where);
        return new RunResult(sim.seed(), given, trace, sim, failure);
    }

    /** Returns the failed assumption that an exception represents, or null if the exception is a real failure. */
    static @Nullable TestAbortedException assumption(@Nullable Throwable thrown) {
        if (thrown instanceof TestAbortedException aborted) {
            return aborted;
        }
        boolean isOfJunit4 =
                thrown != null && thrown.getClass().getName().equals("org.junit.AssumptionViolatedException");
        return isOfJunit4 ? new TestAbortedException(String.valueOf(thrown), thrown) : null;
    }

    /** Returns the failed assumption that skipped this run, or null. */
    @Nullable
    TestAbortedException assumption() {
        return assumption(sim == null ? null : sim.checks().where());
    }

    void abortIfSkipped() {
        TestAbortedException assumption = assumption();
        if (assumption != null) {
            throw assumption;
        }
    }

    @Nullable
    FailureKind kind() {
        return failure == null ? null : FailureKind.of(failure);
    }

    /** Returns whether both runs had the same events and failed in the same way, if they failed. */
    boolean isSameRun(RunResult other) {
        return trace.hash() == other.trace.hash() && Objects.equals(kind(), other.kind());
    }

    Fingerprint fingerprint() {
        return Fingerprint.of(
                seed, trace, failure == null ? "" : failure.violation().toString());
    }
}
