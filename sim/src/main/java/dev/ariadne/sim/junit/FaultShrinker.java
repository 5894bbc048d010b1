package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.PlanShrinker;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TimeLimit;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Removes faults from a failing run for as long as the run still fails in the same way. */
final class FaultShrinker {
    private RunResult smallest;

    /**
     * The result of shrinking.
     *
     * @param run the failing run with the fewest faults, which is the original run if no fault could be removed
     * @param isMinimal whether every remaining fault is needed; false if shrinking ran out of time
     */
    record Shrunk(RunResult run, boolean isMinimal) {}

    private FaultShrinker(RunResult failed) {
        smallest = failed;
    }

    /** @param limit the time after which no further trial starts */
    static Shrunk shrink(SeedRunner runner, RunResult failed, Duration limit) {
        Plan whole = Objects.requireNonNull(failed.sim()).plan();
        Plan start = whole.withFaults(begun(whole, Objects.requireNonNull(failed.failure())));
        FaultShrinker best = new FaultShrinker(failed);
        PlanShrinker<RunResult> shrinker = new PlanShrinker<>(
                runner::run,
                (plan, trial) -> isSameFailure(plan, trial, failed),
                new TimeLimit(limit)::isOver,
                (plan, trial) -> best.smallest = trial);
        // Knobs are not shrunk, because the run would just generate a missing knob again.
        shrinker.shrinkFaults(start);
        if (best.smallest.equals(failed) && start.faults().size() > 1) {
            shrinker.fails(start); // a given plan tells the cause analysis that its faults matter
        }
        return new Shrunk(best.smallest, shrinker.isMinimal());
    }

    /** Returns the faults that began before the failure. */
    static List<TimedFault> begun(Plan plan, SeedFailure failure) {
        return PlanShrinker.upTo(plan, failure.violation().at()).faults();
    }

    private static boolean isSameFailure(Plan plan, RunResult trial, RunResult failed) {
        Sim sim = trial.sim();
        // A test that injects its own plan and reports it with Sim.planned ignores the plan that it is given.
        return sim != null
                && Objects.equals(trial.kind(), failed.kind())
                && plan.faults().containsAll(sim.plan().faults());
    }
}
