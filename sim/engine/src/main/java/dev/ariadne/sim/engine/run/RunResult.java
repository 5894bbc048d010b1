package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.search.Survey;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.thread.SpinningError;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The result of one run. Only a run that has {@link Ended} has a simulation, because the threads of a {@link Hung} run may still change theirs. */
public sealed interface RunResult {
    /** An event of a machine costs about as much as this number of events of a {@code Host} program. */
    int MACHINE_EVENT_COST = 50;

    long seed();

    /** Returns the plan that replaced the generated one, or null. */
    @Nullable
    Plan given();

    Trace trace();

    /** Returns the run's counters and the situations that it reached. */
    Statistics counts();

    /** Returns null if the run passed or was skipped. */
    default @Nullable SeedFailure failure() {
        return null;
    }

    /** A run that has ended within its real time. */
    sealed interface Ended extends RunResult {
        Sim sim();

        /** Returns what the sweep learns from this run. */
        default Survey survey(boolean hasPassed) {
            Simulator simulator = Simulator.of(sim());
            return new Survey(
                    hasPassed,
                    simulator.schedule(),
                    sim().nemesis().history(),
                    sim().nemesis().diskCalls(),
                    sim().world().now(),
                    simulator.inventory(),
                    simulator.costs());
        }

        default long stalls() {
            Schedule schedule = Simulator.of(sim()).schedule();
            return schedule.switches().stream()
                    .filter(hold -> schedule.isStall(hold.nanos()))
                    .count();
        }

        /** Returns the approximate cost of each event of this run, relative to an event of a {@code Host} program. */
        default int eventCost() {
            return Simulator.of(sim()).hasMachines() ? MACHINE_EVENT_COST : 1;
        }
    }

    record Passed(long seed, @Nullable Plan given, Trace trace, Statistics counts, Sim sim) implements Ended {}

    /** A run that a failed assumption has ended. */
    record Skipped(
            long seed, @Nullable Plan given, Trace trace, Statistics counts, Sim sim, RuntimeException assumption)
            implements Ended {}

    record Failed(long seed, @Nullable Plan given, Trace trace, Statistics counts, Sim sim, SeedFailure failure)
            implements Ended {}

    /** A run that has exceeded its real time. */
    record Hung(long seed, @Nullable Plan given, Trace trace, Statistics counts, SeedFailure failure)
            implements RunResult {}

    static Ended of(Sim sim, @Nullable Plan given) {
        return of(sim.seed(), given, sim.world().trace(), Statistics.of(sim), sim, failureOf(sim));
    }

    static Ended of(
            long seed, @Nullable Plan given, Trace trace, Statistics counts, Sim sim, @Nullable SeedFailure failure) {
        if (failure == null) {
            return new Passed(seed, given, trace, counts, sim);
        }
        return failure.where() instanceof RuntimeException thrown && isAssumption(thrown)
                ? new Skipped(seed, given, trace, counts, sim, thrown)
                : new Failed(seed, given, trace, counts, sim, failure);
    }

    /** Returns the violation of a run, even if it is a failed assumption. */
    static @Nullable SeedFailure failureOf(Sim sim) {
        Violation violation = sim.violation();
        Throwable where = Simulator.of(sim).checks().where();
        return violation == null || where == null
                ? null
                : new SeedFailure(sim.seed(), sim.world().trace().hashText(), violation, where);
    }

    /** Returns the result of a run that hung; see {@link dev.ariadne.sim.harness.ParallelRuns.Listener#hung}. */
    static Hung hung(RunSpec spec, Duration limit, Throwable stack, @Nullable RunResult late) {
        long seed = spec.seed();
        Sim ended = late instanceof Ended run ? run.sim() : null;
        Throwable where = ended != null && Simulator.of(ended).checks().where() instanceof SpinningError spinning
                ? spinning
                : stack;
        String detail = "still running after " + limit.toSeconds() + " s of real time"
                + (where instanceof SpinningError ? ": " + where.getMessage() : "")
                + (ended == null ? "" : Simulator.of(ended).denials());
        SeedFailure failure = new SeedFailure(seed, "", new Violation(FailureType.HANG.label, 0, detail), where);
        Plan given = spec.isOrdinary() ? null : spec.asPlan();
        return new Hung(seed, given, new Trace(), new Statistics(), failure);
    }

    /** Returns whether an exception represents a failed assumption, which skips a run instead of failing it. */
    static boolean isAssumption(Throwable thrown) {
        return Frames.isA(thrown, "org.opentest4j.TestAbortedException")
                || Frames.isA(thrown, "org.junit.AssumptionViolatedException");
    }

    /** Returns this result with the inputs that the caller of the run has supplied. */
    default RunResult withInputs(long seed, @Nullable Plan given, Trace trace) {
        if (this instanceof Hung run) {
            return new Hung(seed, given, trace, counts(), run.failure());
        } else if (this instanceof Skipped run) {
            return new Skipped(seed, given, trace, counts(), run.sim(), run.assumption());
        }
        return of(seed, given, trace, counts(), asEnded().sim(), failure());
    }

    /** Returns this run, which must not have hung. */
    default Ended asEnded() {
        if (this instanceof Ended ended) {
            return ended;
        }
        throw new IllegalStateException("the run of seed " + seed() + " has hung");
    }

    default boolean hasPassed() {
        return this instanceof Passed;
    }

    /** See {@link Simulator#hasReturned}. */
    default boolean hasReturned() {
        return this instanceof Ended run && Simulator.of(run.sim()).hasReturned();
    }

    default void abortIfSkipped() {
        if (this instanceof Skipped run) {
            throw run.assumption();
        }
    }

    /** Returns the plan that replays the run, which must not have hung. */
    default Plan plan() {
        return Simulator.of(asEnded().sim()).plan();
    }

    /** Returns the faults that were planned up to the violation of a failed run, without its thread switches. */
    default List<TimedFault> faultsBeforeFailure() {
        return Switches.otherFaults(plan().upTo(violation().at()));
    }

    default boolean hasRacedRequests() {
        return this instanceof Ended run && Simulator.of(run.sim()).racesRequests();
    }

    /** See {@link dev.ariadne.sim.harness.RunProgress#isInconclusive}. */
    default boolean isInconclusive() {
        return this instanceof Ended run && Simulator.of(run.sim()).progress().isInconclusive();
    }

    /** See {@link Costs#isCostly}. */
    default boolean isCostly() {
        return this instanceof Ended run && Simulator.of(run.sim()).costs().isCostly();
    }

    /** Returns the work of the run's machines in the unit of {@link Costs}. */
    default long work() {
        return this instanceof Ended run && Simulator.of(run.sim()).hasMachines()
                ? Simulator.of(run.sim()).work()
                : 0;
    }

    default @Nullable FailureKind kind() {
        SeedFailure failure = failure();
        return failure == null ? null : FailureKind.of(failure);
    }

    /** Returns the violation of a run that has failed. */
    default Violation violation() {
        return Objects.requireNonNull(failure()).violation();
    }

    default String headline() {
        SeedFailure failure = failure();
        return failure == null ? "The run passed" : FailureKind.headline(failure);
    }

    /** Returns whether both runs have failed in the same way. */
    default boolean failsLike(RunResult other) {
        return failure() != null && Objects.equals(kind(), other.kind());
    }

    /** Returns whether a full heap has ended the run. That end also depends on the other contents of the heap. */
    default boolean hasFilledHeap() {
        return failure() != null && FailureType.of(violation()) == FailureType.FULL_HEAP;
    }

    /** Returns whether both runs had the same events and failed in the same way, if they failed. */
    default boolean isSameRun(RunResult other) {
        return (hasFilledHeap() || trace().hash() == other.trace().hash()) && Objects.equals(kind(), other.kind());
    }

    default Fingerprint fingerprint() {
        SeedFailure failure = failure();
        return Fingerprint.of(
                seed(), trace(), failure == null ? "" : failure.violation().toString());
    }
}
