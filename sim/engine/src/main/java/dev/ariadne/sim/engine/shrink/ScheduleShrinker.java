package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Activity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the few thread switches that a failure needs. It turns the run's random switches into lines of its plan, shrinks that plan, and narrows the remaining holds. */
public final class ScheduleShrinker {
    /** The share of the budget for removing switches. The rest narrows the remaining holds. */
    private static final int REMOVAL_PERCENT = 75;

    private ScheduleShrinker() {}

    /**
     * Shrinks the schedule. Returns an empty result if the failure has another explanation or no race is found.
     *
     * @param failed a run whose faults have been shrunk
     * @param isExplained whether its faults or its servers already explain the failure
     * @param isFlaky whether other seeds pass although the run has no faults
     */
    public static Optional<Shrunk> shrink(Variants variants, Ended failed, boolean isExplained, boolean isFlaky) {
        Sim sim = failed.sim();
        Schedule schedule = Simulator.of(sim).schedule();
        if (failed.failure() != null && schedule.scheduling() == Scheduling.PLANNED && !isExplained) {
            return narrowPlanned(variants, failed, isFlaky);
        } else if (failed.failure() == null || !mayBeRace(sim, isExplained)) {
            return Optional.empty();
        }
        if (schedule.switches().isEmpty() && !isFlaky) {
            return Optional.empty();
        }
        Ended undisturbed =
                variants.failingLike(failed, Switches.withOnly(Simulator.of(sim).plan(), List.of()));
        if (undisturbed != null) {
            return isFlaky
                    ? LateThread.find(variants, undisturbed).map(run -> new Shrunk(run, true, Map.of()))
                    : Optional.empty();
        }
        List<Plan> expansions = schedule.dense()
                .map(dense -> DecisiveRound.expansions(variants, failed, dense.round()))
                .orElseGet(() -> Switches.expansions(Simulator.of(sim).plan(), schedule.switches()));
        for (Plan plan : expansions) {
            Ended planned = variants.failingLike(failed, plan);
            if (planned != null) {
                Variants removal = variants.share(REMOVAL_PERCENT);
                Ended start = plan.listsOperations() ? OperationShrinker.shrink(removal, planned) : planned;
                Shrunk shrunk = PlanShrinker.shrink(removal, start, 1);
                if (onlyMovesFaults(variants, shrunk.run())) {
                    return Optional.empty();
                }
                Ended narrowed = HoldNarrowing.narrow(variants, shrunk.run());
                return Optional.of(new Shrunk(narrowed, shrunk.isMinimal(), shrunk.otherFailures()));
            }
        }
        return Optional.empty();
    }

    /** The switches of an enumerated schedule are already lines of its plan, which has been shrunk. */
    private static Optional<Shrunk> narrowPlanned(Variants variants, Ended failed, boolean isFlaky) {
        if (!Switches.otherFaults(failed.plan()).isEmpty()) {
            return Optional.empty();
        }
        Optional<Ended> narrowed = !Switches.of(failed.plan()).isEmpty()
                ? Optional.of(HoldNarrowing.narrow(variants, failed))
                : isFlaky ? LateThread.find(variants, failed) : Optional.empty();
        return narrowed.filter(run -> !run.equals(failed)).map(run -> new Shrunk(run, true, Map.of()));
    }

    /**
     * Any change of the schedule also changes where a fault hits. If a fault explains the failure, its thread switches would therefore appear to be
     * necessary even though they are irrelevant. That is not so for a fault that waits for a step.
     */
    private static boolean mayBeRace(Sim sim, boolean isExplained) {
        List<TimedFault> faults = Simulator.of(sim).plan().faults();
        boolean areAtSteps =
                !faults.isEmpty() && faults.stream().allMatch(line -> FaultVariants.waitsForStep(line.fault()));
        return Simulator.of(sim).schedule().scheduling() == Scheduling.RANDOM && (areAtSteps || !isExplained);
    }

    /** Returns whether all switches of a run precede its last fault, so that they may do nothing but change where that fault hits. */
    private static boolean onlyMovesFaults(Variants variants, Ended run) {
        List<TimedFault> faults = run.faultsBeforeFailure();
        if (faults.isEmpty()) {
            return false;
        }
        Variants.Run traced = variants.traced(run);
        return traced == null
                || traced.chronicle().activities().stream()
                        .filter(step -> step.kind().isOfSchedule() && step.kind() != Activity.Kind.STEP)
                        .allMatch(step ->
                                step.time() < faults.get(faults.size() - 1).at());
    }
}
