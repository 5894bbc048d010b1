package dev.ariadne.sim.shrink;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the few thread switches that a failure needs. It turns the run's random switches into lines of its plan, shrinks that plan, and narrows the remaining holds. */
public final class ScheduleShrinker {
    /** The kinds of causes that can be a consequence of a race, and therefore do not rule a race out. */
    private static final Set<Cause.Kind> SYMPTOMS =
            Set.of(Cause.Kind.DEADLOCK, Cause.Kind.THREAD_DEATH, Cause.Kind.PROCESS_DEATH);

    private ScheduleShrinker() {}

    /**
     * Shrinks the schedule. Returns an empty result if the failure has another explanation or no race is found.
     *
     * @param failed a run whose faults have been shrunk
     * @param causes the causes that its faults have
     * @param isFlaky whether other seeds pass although the run has no faults
     */
    public static Optional<Shrunk> shrink(
            Runner runner, RunResult failed, List<Cause> causes, Duration limit, boolean isFlaky) {

        Sim sim = failed.sim();
        if (sim == null || failed.failure() == null || !mayBeRace(sim, causes)) {
            return Optional.empty();
        }
        List<Plan> expansions =
                Switches.expansions(sim.plan(), Simulator.of(sim).schedule().switches());
        if (expansions.isEmpty() && !isFlaky) {
            return Optional.empty();
        }
        RunResult undisturbed = runner.run(sim.seed(), Switches.withOnly(sim.plan(), List.of()));
        if (failsAlike(undisturbed, failed)) {
            return isFlaky
                    ? LateThread.find(runner, undisturbed, limit).map(run -> new Shrunk(run, true, Map.of()))
                    : Optional.empty();
        }
        for (Plan plan : expansions) {
            RunResult planned = runner.run(sim.seed(), plan);
            if (failsAlike(planned, failed)) {
                Shrunk shrunk = PlanShrinker.shrink(runner, planned, limit, 1);
                if (onlyMovesFaults(runner, shrunk.run())) {
                    return Optional.empty();
                }
                RunResult narrowed = HoldNarrowing.narrow(runner, shrunk.run(), limit);
                return Optional.of(new Shrunk(narrowed, shrunk.isMinimal(), shrunk.otherFailures()));
            }
        }
        return Optional.empty();
    }

    /**
     * Any change of the schedule also changes where a fault hits. If a fault explains the failure, its thread switches would therefore appear to be
     * necessary even though they are irrelevant. That is not so for a fault that waits for a step.
     */
    private static boolean mayBeRace(Sim sim, List<Cause> causes) {
        List<TimedFault> faults = sim.plan().faults();
        boolean hasFaults = !faults.isEmpty();
        boolean areAtSteps = hasFaults && faults.stream().allMatch(line -> FaultVariants.isAtStep(line.fault()));
        return Simulator.of(sim).schedule().scheduling() == Scheduling.RANDOM
                && causes.stream()
                        .allMatch(cause ->
                                areAtSteps || SYMPTOMS.contains(cause.kind()) || (!hasFaults && cause.table() == null));
    }

    /** Returns whether all switches of a run precede its last fault, so that they may do nothing but change where that fault hits. */
    private static boolean onlyMovesFaults(Runner runner, RunResult run) {
        List<TimedFault> faults = run.faultsBeforeFailure();
        if (faults.isEmpty()) {
            return false;
        }
        Chronicle chronicle = new Chronicle();
        runner.runTraced(run.seed(), run.plan(), new Trace(chronicle));
        return chronicle.activities().stream()
                .filter(step -> step.kind().isOfSchedule() && step.kind() != Activity.Kind.STEP)
                .allMatch(step -> step.time() < faults.get(faults.size() - 1).at());
    }

    private static boolean failsAlike(RunResult trial, RunResult failed) {
        return trial.sim() != null && trial.failsLike(failed);
    }
}
