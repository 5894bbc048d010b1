package dev.ariadne.sim.engine.replay;

import com.google.common.collect.Streams;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultHistory.Begun;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.schedule.Switch;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the other places at which a fault or a thread switch of a plan could happen in changed code, the most similar first. */
final class Neighbours {
    /** A fault that has no steps nearby, such as a fault of a {@code Host} program, moves by each of these times in both directions. */
    private static final List<Long> SHIFT_NANOS = List.of(100_000L, 1_000_000L, 10_000_000L, 100_000_000L);

    private static final int REPETITIONS_MAX = 3;
    private static final int OCTAVES = 6;

    private Neighbours() {}

    private record Pass(StepVisits step, long time) {}

    /**
     * @param time the time at which the line is expected to take effect
     * @param without a run of the plan without the line, which has recorded its steps
     */
    static List<TimedFault> of(TimedFault line, long time, Sim without) {
        Schedule schedule = Simulator.of(without).schedule();
        if (Switches.isSwitch(line)) {
            Switch planned = Switches.fromLine(line.fault());
            return schedule.sitesOf(planned.machine()).neighboursOf(planned).stream()
                    .map(Switches::toLine)
                    .toList();
        } else if (!FaultVariants.isMovable(line.fault())) {
            return List.of();
        }
        Fault fault = line.fault() instanceof Fault.AtSite aimed ? aimed.fault() : line.fault();
        // Another window may not permit this fault.
        long window = Math.max(
                0,
                without.nemesis().history().windows().stream()
                                .filter(each -> each.from() <= time)
                                .count()
                        - 1);
        List<TimedFault> atSteps = schedule.steps().visits().stream()
                .filter(step -> step.window() == window)
                .flatMap(step -> passesAround(step, time))
                .sorted(Comparator.<Pass>comparingInt(pass -> -similarity(line.fault(), pass.step))
                        .thenComparingLong(pass -> Math.abs(pass.time - time)))
                .map(pass -> new TimedFault(
                        Math.max(0, pass.time - 1),
                        new Fault.AtSite(pass.step.machine(), nameOf(pass.step).toString(), 1, fault)))
                .toList();
        return !atSteps.isEmpty()
                ? atSteps
                : SHIFT_NANOS.stream()
                        .flatMap(shift -> Stream.of(time + shift, time - shift))
                        .filter(other -> other >= 0)
                        .map(other -> new TimedFault(other, fault))
                        .toList();
    }

    /**
     * Returns up to three shorter copies of the faults in a run's last window, each soon after one of those faults. A wrong fix often survives one fault,
     * but not a second one before it has recovered.
     */
    static List<TimedFault> repetitions(FaultHistory run, Draws draws) {
        long last = run.begun().stream().mapToLong(Begun::time).max().orElse(-1);
        Window window = Streams.findLast(run.windows().stream().filter(each -> each.from() <= last))
                .orElse(null);
        if (window == null) {
            return List.of();
        }
        List<Begun> faults = run.begun().stream()
                .filter(begun -> begun.time() >= window.from())
                .toList();
        FaultSpace.Timing timing = window.space().timing();
        List<TimedFault> copies = new ArrayList<>();
        for (int left = 1 + draws.nextInt(REPETITIONS_MAX); left > 0; left--) {
            Fault fault = faults.get(draws.nextInt(faults.size())).fault();
            Begun earlier = faults.get(draws.nextInt(faults.size()));
            long time = (draws.nextBoolean() ? earlier.time() : earlier.end()) + randomPart(timing.outage(), draws);
            if (time <= window.from() + timing.window()) {
                copies.add(new TimedFault(
                        time,
                        FaultVariants.withDuration(
                                fault, randomPart(fault.duration().orElse(0), draws))));
            }
        }
        return copies;
    }

    /** Returns a positive time up to a limit, and prefers short times. */
    private static long randomPart(long nanos, Draws draws) {
        return 1 + draws.nextLong(Math.max(1, nanos >> draws.nextInt(OCTAVES)));
    }

    /** Returns the last pass of a step before a time, and its first pass from that time on. */
    private static Stream<Pass> passesAround(StepVisits step, long time) {
        TreeSet<Long> times = new TreeSet<>(step.times());
        return Stream.concat(Stream.ofNullable(times.ceiling(time)), Stream.ofNullable(times.lower(time)))
                .map(other -> new Pass(step, other));
    }

    /** Counts the properties that a step shares with the one at which a fault was aimed: the machine, the peer, and the files of the callers. */
    private static int similarity(Fault fault, StepVisits step) {
        if (!(fault instanceof Fault.AtSite aimed)
                || !FaultVariants.waitsForStep(fault)
                || aimed.node() != step.machine()) {
            return 0;
        }
        Step.Name planned = Step.Name.parse(aimed.site());
        return planned.peer() != step.peer() ? 1 : filesOf(planned).equals(filesOf(nameOf(step))) ? 3 : 2;
    }

    private static List<String> filesOf(Step.Name step) {
        return step.lines().stream()
                .map(line -> line.replaceFirst(":.*", ""))
                .distinct()
                .toList();
    }

    private static Step.Name nameOf(StepVisits step) {
        return step.step().name(step.peer(), /* isOfRole= */ false);
    }
}
