package dev.ariadne.sim.nemesis;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.world.World;

/**
 * Starts many faults at steps, one at a time. When a fault has ended and an operation has succeeded, the next fault is the one whose step the program
 * passes first. The plan records each fault with the time from which it could begin, so a replay needs no series. Times are nanoseconds.
 */
final class FaultSeries {
    private static final long NEVER = Long.MAX_VALUE;

    private final World world;
    private final Nemesis nemesis;
    private final StepNemesis atSteps;
    private final Faults faults;
    private final long opened;

    /** The faults that have not begun, by the IDs of their steps. */
    private final ListMultimap<String, Waiting> waiting = LinkedListMultimap.create();

    private long faultEnd;
    private long nextStart;

    /** The time just after the latest fault if that fault was a crash. */
    private long crashed = NEVER;

    /** Whether the clients report their operations. If they do not, the series waits for the usual gap instead. */
    private boolean seesOperations;

    private record Waiting(String kind, TimedFault earliest) {}

    FaultSeries(World world, Nemesis nemesis, StepNemesis atSteps, Faults faults) {
        this.world = world;
        this.nemesis = nemesis;
        this.atSteps = atSteps;
        this.faults = faults;
        opened = world.now();
        atSteps.offerPassesTo(this::offer);
    }

    void add(String kind, TimedFault earliest) {
        Fault.AtSite aimed = (Fault.AtSite) earliest.fault();
        waiting.put(Step.Name.parse(aimed.site()).id(), new Waiting(kind, earliest));
    }

    void operationSucceeded() {
        seesOperations = true;
        if (world.now() >= faultEnd) {
            long requestedGap = faults.interval() == null ? 0 : faults.timing().gap();
            nextStart = Math.min(nextStart, Math.max(world.now() + 1, faultEnd + requestedGap));
        }
    }

    private boolean offer(Steps.Pass pass) {
        for (Waiting each : waiting.get(pass.step().id())) {
            TimedFault line = new TimedFault(startOf(each.earliest), each.earliest.fault());
            Fault fault = FaultVariants.immediate(line.fault());
            long end = world.now() + fault.duration().orElse(0);
            boolean fits = faults.timing().mayOverrun() || end < opened + faults.windowNanos();
            if (fits && atSteps.tryToBegin(line, pass, aimed -> nemesis.beginAtStep(each.kind, line, aimed))) {
                waiting.remove(pass.step().id(), each);
                faultEnd = end;
                nextStart = seesOperations ? NEVER : end + faults.timing().gap();
                crashed = FaultVariants.groupOf(fault) == FaultVariants.Group.CRASH ? world.now() + 1 : NEVER;
                return true;
            }
        }
        return false;
    }

    /** A fault that may begin as soon as the window opens can have a step that each process passes only once, before its first operation succeeds. */
    private long startOf(TimedFault earliest) {
        return Math.max(earliest.at(), earliest.at() == opened ? Math.min(nextStart, crashed) : nextStart);
    }
}
