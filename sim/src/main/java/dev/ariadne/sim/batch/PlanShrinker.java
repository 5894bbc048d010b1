package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.ParallelTrials;
import dev.ariadne.sim.harness.TimeLimit;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.nemesis.Switches;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Runs the trials that {@link Shrinker} proposes for one failure, within limits on their number and time. Both {@code @SimTest} and the
 * command line shrink with this class.
 */
public final class PlanShrinker {
    private static final int TRIALS_MAX = 1_500;

    /** How many of the last faults are each tried as the only fault, and at how many different start times each is tried. */
    private static final int ALONE_MAX = 4;

    private final Predicate<Plan> fails;
    private final BooleanSupplier isOver;
    private final Consumer<Plan> onFailure;
    private int trials;
    private boolean isMinimal = true;

    /**
     * @param fails runs a plan, and returns whether it shows the failure that is being shrunk
     * @param isOver tests whether the time is up, usually with a {@link TimeLimit}
     * @param onFailure receives each smaller plan that still fails, on the calling thread
     */
    public PlanShrinker(Predicate<Plan> fails, BooleanSupplier isOver, Consumer<Plan> onFailure) {
        this.fails = fails;
        this.isOver = isOver;
        this.onFailure = onFailure;
    }

    /** Removes operations, faults, knobs and reseeds from a plan that is known to fail. */
    public Plan shrink(Plan failing, int threads) {
        return shrink(failing, UnaryOperator.identity(), threads);
    }

    /**
     * Shrinks a plan that is known to fail by removing faults, and leaves its other parts unchanged. It then tries each of the last faults as the
     * only fault.
     */
    public Plan shrinkFaults(Plan failing) {
        Plan onlyFaults = new Plan(failing.scenario(), failing.seed(), new TreeMap<>(), failing.faults(), List.of());
        UnaryOperator<Plan> complete = part -> failing.withFaults(part.faults());
        return tryAlone(complete.apply(shrink(onlyFaults, complete, 1)));
    }

    /** @param complete adds the parts of the plan that must not be removed */
    private Plan shrink(Plan start, UnaryOperator<Plan> complete, int threads) {
        try (ParallelTrials parallel = new ParallelTrials(part -> fails.test(complete.apply(part)), threads)) {
            // The shrinker may request one trial more than the limit. Rejecting that trial records that the result may
            // not be minimal.
            return Shrinker.shrink(
                    start,
                    (part, next) -> part.equals(start) || trial(complete.apply(part), () -> parallel.fails(part, next)),
                    TRIALS_MAX + 1);
        }
    }

    /**
     * Tries each of the last faults as the only fault, at the start times of the first faults. Early faults often do nothing but delay the clients
     * until the relevant fault happens.
     */
    private Plan tryAlone(Plan plan) {
        List<TimedFault> faults = Switches.otherFaults(plan);
        for (int last = faults.size() - 1; last >= Math.max(1, faults.size() - ALONE_MAX); last--) {
            for (int first = 0; first < Math.min(last, ALONE_MAX); first++) {
                Plan alone = plan.withFaults(List.of(
                        new TimedFault(faults.get(first).at(), faults.get(last).fault())));
                if (fails(alone)) {
                    return alone;
                }
            }
        }
        return plan;
    }

    /** Runs one trial, and returns whether it shows the failure. Returns false without running it if a limit is reached. */
    public boolean fails(Plan plan) {
        return hasBudget() && report(plan, fails.test(plan));
    }

    /** Returns false if a limit ended the shrinking early, in which case some remaining parts of the plan may be unnecessary. */
    public boolean isMinimal() {
        return isMinimal;
    }

    private boolean trial(Plan plan, BooleanSupplier fails) {
        boolean hasBudget = hasBudget();
        isMinimal &= hasBudget;
        return hasBudget && report(plan, fails.getAsBoolean());
    }

    private boolean hasBudget() {
        return ++trials <= TRIALS_MAX && !isOver.getAsBoolean();
    }

    private boolean report(Plan plan, boolean fails) {
        if (fails) {
            onFailure.accept(plan);
        }
        return fails;
    }
}
