package dev.ariadne.sim.engine.replay;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Derives the plans that can still reach the bug of a plan after a change of the program or the simulator has moved that bug. */
final class PlanVariants {
    /** The number of a plan's last lines that are moved. */
    static final int LINES_MOVED = 3;

    static final int RESEEDS = 10;
    private static final int NEIGHBOURS_MAX = 40;

    private PlanVariants() {}

    /** Returns the last movable lines of a plan that have happened in its replay, the latest first. A test may rely on a rolling upgrade's lines. */
    static Stream<TimedFault> linesToMove(Plan plan, Sim replay) {
        return Lists.reverse(plan.faults()).stream()
                .filter(line -> Switches.isSwitch(line) || FaultVariants.isMovable(line.fault()))
                .filter(line -> SavedPlans.hasHappened(line, replay))
                .limit(LINES_MOVED);
    }

    /** Returns the time at which a line has taken effect, or else its planned time. */
    static long timeOf(TimedFault line, Sim replay) {
        return replay.nemesis().history().begun().stream()
                .filter(begun -> begun.line().equals(line))
                .mapToLong(FaultHistory.Begun::time)
                .findFirst()
                .orElse(line.at());
    }

    /** Performs the run that shows the other places for a line. A switch stays, because some sites exist only if the plan names such a site. */
    static RunResult survey(Runner runner, Plan plan, TimedFault line) {
        Plan surveyed = Switches.isSwitch(line) ? plan : replacing(plan, line, List.of());
        return runner.run(RunSpec.replaying(surveyed), () -> new Trace().withSteps(), runner.hang);
    }

    /** @param survey the run of {@link #survey} */
    static List<TimedFault> neighbours(TimedFault line, long time, Sim survey) {
        return Neighbours.of(line, time, survey).stream().limit(NEIGHBOURS_MAX).toList();
    }

    static Plan replacing(Plan plan, TimedFault line, List<TimedFault> replacement) {
        List<TimedFault> lines = new ArrayList<>(plan.faults());
        lines.remove(line);
        lines.addAll(replacement);
        return plan.withSortedFaults(lines);
    }

    /** Returns copies of a plan with other delays and thread switches. The choices change at the first fault, so that the fault finds the same state. */
    static List<Plan> reseeded(Plan plan, long count) {
        long from = Switches.otherFaults(plan).stream()
                        .mapToLong(TimedFault::at)
                        .findFirst()
                        .orElse(0)
                + 1;
        Plan random = Scheduling.parse(plan.knob(Knob.SCHEDULING)) == Scheduling.PLANNED
                ? plan.withKnob(Knob.SCHEDULING, Scheduling.RANDOM.label())
                : plan;
        return LongStream.rangeClosed(1, count)
                .mapToObj(salt -> random.withReseeds(Stream.concat(
                                plan.reseeds().stream().filter(earlier -> earlier.at() < from),
                                Stream.of(new Reseed(from, salt)))
                        .toList()))
                .toList();
    }
}
