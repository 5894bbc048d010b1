package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TimeLimit;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Removes faults from a failing run for as long as the run still fails in the same way. */
final class FaultShrinker {
    /**
     * The result of shrinking.
     *
     * @param run the failing run with the fewest faults, which is the original run if no fault could be removed
     * @param isMinimal whether every remaining fault is needed; false if shrinking ran out of time
     */
    record Shrunk(RunResult run, boolean isMinimal) {}

    private FaultShrinker() {}

    /** @param limit the time after which no further trial starts */
    static Shrunk shrink(SeedRunner runner, RunResult failed, Duration limit) {
        Plan whole = failed.plan();
        Plan start = whole.withFaults(begun(whole, Objects.requireNonNull(failed.failure())));
        AtomicReference<RunResult> smallest = new AtomicReference<>(failed);
        Predicate<Plan> fails = plan -> {
            RunResult trial = runner.run(plan.seed(), plan);
            boolean isSame = isSameFailure(plan, trial, failed);
            if (isSame) {
                smallest.set(trial); // shrinkFaults runs no speculative trials
            }
            return isSame;
        };
        PlanShrinker shrinker = new PlanShrinker(fails, new TimeLimit(limit)::isOver, plan -> {});
        // Knobs are not shrunk, because the run would just generate a missing knob again.
        shrinker.shrinkFaults(start);
        if (failed.equals(smallest.get()) && start.faults().size() > 1) {
            shrinker.fails(start); // a given plan tells the cause analysis that its faults matter
        }
        return new Shrunk(Objects.requireNonNull(smallest.get()), shrinker.isMinimal());
    }

    /** Returns the faults that began before the failure. */
    static List<TimedFault> begun(Plan plan, SeedFailure failure) {
        return plan.upTo(failure.violation().at()).faults();
    }

    private static boolean isSameFailure(Plan plan, RunResult trial, RunResult failed) {
        Sim sim = trial.sim();
        // A test that injects its own plan and reports it with Sim.planned ignores the plan that it is given.
        return sim != null
                && Objects.equals(trial.kind(), failed.kind())
                && plan.faults().containsAll(sim.plan().faults());
    }
}
