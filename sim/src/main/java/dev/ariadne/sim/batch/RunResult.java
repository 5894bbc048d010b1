package dev.ariadne.sim.batch;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run.
 *
 * @param given the plan that replaced the generated one, or null
 * @param sim the finished simulation, or null if the run hung
 * @param failure null if the run passed or was skipped
 */
public record RunResult(
        long seed,
        @Nullable Plan given,
        Trace trace,
        @Nullable Sim sim,
        @Nullable SeedFailure failure) implements FinishedRun {

    static RunResult of(Sim sim, @Nullable Plan given) {
        Trace trace = sim.world().trace();
        Violation violation = sim.violation();
        Throwable where = sim.checks().where();
        SeedFailure failure = violation == null || where == null || isAssumption(where)
                ? null
                : new SeedFailure(sim.seed(), trace.hashText(), violation, where);
        return new RunResult(sim.seed(), given, trace, sim, failure);
    }

    /** Returns whether an exception represents a failed assumption, which skips a run instead of failing it. */
    public static boolean isAssumption(Throwable thrown) {
        return Frames.isA(thrown, "org.opentest4j.TestAbortedException")
                || Frames.isA(thrown, "org.junit.AssumptionViolatedException");
    }

    /** Returns the failed assumption that skipped this run, or null. */
    public @Nullable RuntimeException assumption() {
        return sim != null && sim.checks().where() instanceof RuntimeException thrown && isAssumption(thrown)
                ? thrown
                : null;
    }

    void abortIfSkipped() {
        RuntimeException assumption = assumption();
        if (assumption != null) {
            throw assumption;
        }
    }

    @Override
    public Plan plan() {
        return Objects.requireNonNull(sim).plan();
    }

    @Override
    public boolean hasPassed() {
        return sim != null && sim.violation() == null;
    }

    @Override
    public List<DiskCallLog.Call> diskCalls() {
        return Objects.requireNonNull(sim).nemesis().diskCalls().calls();
    }

    @Override
    public @Nullable FailureKind kind() {
        return failure == null ? null : FailureKind.of(failure);
    }

    /** Returns whether both runs had the same events and failed in the same way, if they failed. */
    public boolean isSameRun(RunResult other) {
        return trace.hash() == other.trace.hash() && Objects.equals(kind(), other.kind());
    }

    Fingerprint fingerprint() {
        return Fingerprint.of(
                seed, trace, failure == null ? "" : failure.violation().toString());
    }
}
