package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.schedule.Switch;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Converts between the scheduling decisions of a run and the lines of a plan. */
@Internal
public final class Switches {
    private static final int CROWD_MIN = 16;

    private Switches() {}

    public static boolean isSwitch(TimedFault line) {
        return isSwitch(line.fault());
    }

    static boolean isSwitch(Fault fault) {
        return fault instanceof Fault.Hold
                || fault instanceof Fault.WakeUp
                || fault instanceof Fault.StaleRead
                || fault instanceof Fault.FailedSwap;
    }

    /** Returns the holds, wake-ups, stale reads and failed swaps of a plan. */
    public static List<TimedFault> of(Plan plan) {
        return plan.faults().stream().filter(Switches::isSwitch).toList();
    }

    /** Returns the lines of a plan other than its thread switches. */
    public static List<TimedFault> otherFaults(Plan plan) {
        return plan.faults().stream().filter(line -> !isSwitch(line)).toList();
    }

    /** Returns whether a plan has nothing but switches, most of which hold many threads in the same way at consecutive passes of one site. */
    public static boolean isCrowd(Plan plan) {
        List<TimedFault> lines = plan.faults();
        if (lines.size() < CROWD_MIN
                || plan.listsOperations()
                || !otherFaults(plan).isEmpty()
                || !(lines.get(lines.size() - 1).fault() instanceof Fault.Hold last)) {
            return false;
        }
        int size = Math.max(CROWD_MIN, lines.size() * 3 / 4);
        return last.nanos() > 0
                && last.nth() >= size
                && IntStream.range(1, size)
                        .allMatch(back -> lines.get(lines.size() - 1 - back)
                                .fault()
                                .equals(new Fault.Hold(last.node(), last.site(), last.nth() - back, last.nanos())));
    }

    /** Returns a plan in which threads switch only as the given plan lines specify. */
    public static Plan withOnly(Plan plan, List<TimedFault> switches) {
        List<TimedFault> faults =
                Stream.concat(switches.stream(), otherFaults(plan).stream()).toList();
        return plan.withKnob(Knob.SCHEDULING, Scheduling.PLANNED.label()).withFaults(faults);
    }

    /**
     * Returns plans that list the thread switches of a run explicitly instead of generating them. The first plan omits the preemptions,
     * because there are many and they are rarely all needed. The next plan includes them. Before those two, the same plans omit the weak outcomes,
     * because a race that needs none has another remedy.
     */
    public static List<Plan> expansions(Plan plan, List<Switch> switches) {
        List<Switch> strong = switches.stream()
                .filter(made -> made.isHold() || made.nanos() == Switch.WAKE_UP)
                .toList();
        return Stream.of(strong, switches)
                .flatMap(all -> Stream.of(all.stream().filter(made -> made.nanos() != 0), all.stream()))
                .map(some -> some.map(Switches::toLine).toList())
                .filter(lines -> !lines.isEmpty())
                .distinct()
                .map(lines -> withOnly(plan, lines))
                .toList();
    }

    public static TimedFault toLine(Switch made) {
        if (made.nanos() == Switch.STALE_READ) {
            return new TimedFault(0, new Fault.StaleRead(made.machine(), made.site(), made.nth()));
        } else if (made.nanos() == Switch.FAILED_SWAP) {
            return new TimedFault(0, new Fault.FailedSwap(made.machine(), made.site(), made.nth()));
        }
        return new TimedFault(
                0,
                made.nanos() == Switch.WAKE_UP
                        ? new Fault.WakeUp(made.machine(), made.site(), made.nth())
                        : new Fault.Hold(made.machine(), made.site(), made.nth(), made.nanos()));
    }

    public static Switch fromLine(Fault line) {
        if (line instanceof Fault.Hold hold) {
            return new Switch(hold.node(), hold.site(), hold.nth(), hold.nanos());
        } else if (line instanceof Fault.StaleRead read) {
            return new Switch(read.node(), read.site(), read.nth(), Switch.STALE_READ);
        } else if (line instanceof Fault.FailedSwap swap) {
            return new Switch(swap.node(), swap.site(), swap.nth(), Switch.FAILED_SWAP);
        }
        Fault.WakeUp wakeUp = (Fault.WakeUp) line;
        return new Switch(wakeUp.node(), wakeUp.site(), wakeUp.nth(), Switch.WAKE_UP);
    }
}
