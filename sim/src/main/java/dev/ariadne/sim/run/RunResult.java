package dev.ariadne.sim.run;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.search.Survey;
import dev.ariadne.sim.thread.SpinningError;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run.
 *
 * @param given the plan that replaced the generated one, or null
 * @param sim the finished simulation, or null if the run hung
 * @param failure null if the run passed or was skipped
 * @param counts the run's counters and the situations that it reached
 */
public record RunResult(
        long seed,
        @Nullable Plan given,
        Trace trace,
        @Nullable Sim sim,
        @Nullable SeedFailure failure,
        Statistics counts) {
    /** An event of a machine costs about as much as this number of events of a {@code Host} program. */
    public static final int MACHINE_EVENT_COST = 50;

    public static RunResult of(Sim sim, @Nullable Plan given) {
        SeedFailure failure = failureOf(sim);
        boolean isSkipped = failure != null && isAssumption(failure.where());
        return new RunResult(
                sim.seed(), given, sim.world().trace(), sim, isSkipped ? null : failure, Statistics.of(sim));
    }

    /** Returns the violation of a run, even if it is a failed assumption. */
    public static @Nullable SeedFailure failureOf(Sim sim) {
        Violation violation = sim.violation();
        Throwable where = sim.checks().where();
        return violation == null || where == null
                ? null
                : new SeedFailure(sim.seed(), sim.world().trace().hashText(), violation, where);
    }

    /** Returns the result of a run that hung; see {@link dev.ariadne.sim.harness.ParallelRuns.Listener#hung}. */
    static RunResult hung(Branch branch, Duration limit, Throwable stack, @Nullable RunResult late) {
        long seed = branch.given().seed();
        Sim ended = late == null ? null : late.sim();
        Throwable where = ended != null && ended.checks().where() instanceof SpinningError spinning ? spinning : stack;
        String detail = "still running after " + limit.toSeconds() + " s of real time"
                + (where instanceof SpinningError ? ": " + where.getMessage() : "")
                + (ended == null ? "" : Simulator.of(ended).denials());
        SeedFailure failure = new SeedFailure(seed, "", new Violation(FailureType.HANG.label, 0, detail), where);
        Plan given = branch.isOrdinary() ? null : branch.asPlan();
        return new RunResult(seed, given, new Trace(), null, failure, new Statistics());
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

    public void abortIfSkipped() {
        RuntimeException assumption = assumption();
        if (assumption != null) {
            throw assumption;
        }
    }

    /** Returns the plan that replays the run. */
    public Plan plan() {
        return Objects.requireNonNull(sim).plan();
    }

    /** Returns the faults that were planned up to the violation of a failed run, without its thread switches. */
    public List<TimedFault> faultsBeforeFailure() {
        return Switches.otherFaults(plan().upTo(violation().at()));
    }

    /** Returns the approximate cost of each event of this run, relative to an event of a {@code Host} program. */
    public int eventCost() {
        return sim != null && sim.hasMachines() ? MACHINE_EVENT_COST : 1;
    }

    /** See {@link Costs#isCostly}. */
    public boolean isCostly() {
        return sim != null && Simulator.of(sim).costs().isCostly();
    }

    /** Returns whether this is a warm-up run that has ended without a result. */
    public boolean hasStoppedAfterBoot() {
        return sim != null && Simulator.of(sim).hasStoppedAfterBoot();
    }

    public boolean hasPassed() {
        return sim != null && sim.violation() == null;
    }

    /** Returns what the sweep learns from this run, which must not have hung. */
    public Survey survey(boolean hasPassed) {
        Sim run = Objects.requireNonNull(sim);
        return new Survey(
                hasPassed,
                Simulator.of(run).schedule(),
                run.nemesis().history(),
                run.nemesis().diskCalls(),
                run.world().now(),
                Simulator.of(run).inventory(),
                Simulator.of(run).costs());
    }

    public List<DiskCallLog.Call> diskCalls() {
        return Objects.requireNonNull(sim).nemesis().diskCalls().calls();
    }

    public @Nullable FailureKind kind() {
        return failure == null ? null : FailureKind.of(failure);
    }

    /** Returns the violation of a run that has failed. */
    public Violation violation() {
        return Objects.requireNonNull(failure).violation();
    }

    public String headline() {
        return failure == null ? "The run passed" : FailureKind.headline(failure);
    }

    /** Returns whether both runs have failed in the same way. */
    public boolean failsLike(RunResult other) {
        return failure != null && Objects.equals(kind(), other.kind());
    }

    /** Returns whether both runs had the same events and failed in the same way, if they failed. */
    public boolean isSameRun(RunResult other) {
        return trace.hash() == other.trace.hash() && Objects.equals(kind(), other.kind());
    }

    public Fingerprint fingerprint() {
        return Fingerprint.of(
                seed, trace, failure == null ? "" : failure.violation().toString());
    }
}
