package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Races;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Fault.Hold;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Switch;
import dev.ariadne.sim.world.HoldProbe;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reverses the two accesses of a race in two ways, and requires that both remove the failure. Ending the hold just before the other access shows that
 * the failure needs that access. Beginning the hold one step later shows that it needs the delayed access, and not merely a later one.
 */
public final class RaceReversal implements Races.Reversal {
    private static final long FIRST_LEAD_NANOS = 4_000;

    private final Variants variants;
    private final Ended failed;

    public RaceReversal(Variants variants, Ended failed) {
        this.variants = variants;
        this.failed = failed;
    }

    /** Traces a run with a planned schedule, and finds its race. Returns nothing if the budget is used up. */
    public static Optional<Cause> examine(Variants variants, Ended failed) {
        return Optional.ofNullable(variants.traced(failed))
                .flatMap(run -> Races.find(run.chronicle(), new RaceReversal(variants, failed)));
    }

    @Override
    public boolean changesResult(Hold hold, long otherNanos) {
        TimedFault line = failed.plan().faults().stream()
                .filter(each -> each.fault().equals(hold))
                .findFirst()
                .orElse(null);
        if (line == null) {
            return false;
        }
        HoldProbe probe = probeOf(hold);
        if (!passes(line, List.of(), probe)) {
            return false;
        }
        // The steps inside a call, such as a key's hashCode, precede the effect of that call.
        Optional<Hold> later = probe.steps().stream()
                .skip(1)
                .filter(step -> step.depth() <= probe.steps().get(0).depth())
                .findFirst()
                .map(step -> new Hold(hold.node(), step.site(), step.nth(), hold.nanos()));
        return later.stream().allMatch(other -> passes(line, List.of(other), probeOf(other)))
                && passesIfReleasedBefore(line, hold, otherNanos);
    }

    @Override
    public boolean failsWithOtherChoicesAfter(long time) {
        return variants.failsWithOtherChoicesAfter(failed, time);
    }

    @Override
    public boolean isStall(long nanos) {
        return Simulator.of(failed.sim()).schedule().isStall(nanos);
    }

    @Override
    public boolean needsWakeUps() {
        return passesWithout(Fault.WakeUp.class) && failsWithFurther(Fault.WakeUp.class);
    }

    @Override
    public boolean needsFailedSwaps() {
        return passesWithout(Fault.FailedSwap.class) && failsWithFurther(Fault.FailedSwap.class);
    }

    @Override
    public boolean needsStaleReads() {
        return passesWithout(Fault.StaleRead.class);
    }

    /** If a wait or a compare-and-set is in a loop, its surprise only shifts the later switches, and a second one shifts them again. */
    private boolean failsWithFurther(Class<? extends Fault> kind) {
        List<TimedFault> switches = new ArrayList<>(Switches.of(failed.plan()));
        for (TimedFault line : Switches.of(failed.plan())) {
            if (kind.isInstance(line.fault())) {
                Switch made = Switches.fromLine(line.fault());
                switches.add(Switches.toLine(new Switch(made.machine(), made.site(), made.nth() + 1, made.nanos())));
            }
        }
        return variants.failingLike(failed, Switches.withOnly(failed.plan(), switches)) != null;
    }

    private boolean passesWithout(Class<? extends Fault> kind) {
        Plan plan = failed.plan();
        Ended run = variants.perform(plan.withFaults(plan.faults().stream()
                .filter(line -> !kind.isInstance(line.fault()))
                .toList()));
        return run != null && Variants.passes(run, failed);
    }

    /** A released thread waits behind the runnable ones, so the hold is shortened until the delayed access really comes first. */
    private boolean passesIfReleasedBefore(TimedFault line, Hold hold, long otherNanos) {
        for (long lead = FIRST_LEAD_NANOS; hold.nanos() > 0 && lead < otherNanos; lead *= 8) {
            HoldProbe probe = probeOf(hold);
            Hold shorter = new Hold(hold.node(), hold.site(), hold.nth(), otherNanos - lead);
            if (passes(line, List.of(shorter), probe)) {
                return true;
            } else if (probe.conflictNanos().stream().allMatch(nanos -> nanos < shorter.nanos())) {
                return false;
            }
        }
        // Only the removal of the hold reverses the accesses, but it also removes the delay.
        return !passesInTheSameOrder(line, hold, otherNanos);
    }

    /** Returns whether the run passes with a much shorter hold that still outlasts the other access. The failure then needs the delay itself. */
    private boolean passesInTheSameOrder(TimedFault line, Hold hold, long otherNanos) {
        Hold shorter = new Hold(hold.node(), hold.site(), hold.nth(), hold.nanos() / 8);
        return shorter.nanos() > otherNanos + FIRST_LEAD_NANOS && passes(line, List.of(shorter), probeOf(hold));
    }

    static HoldProbe probeOf(Hold hold) {
        return new HoldProbe(hold.node(), hold.site(), hold.nth());
    }

    /** Returns whether the run passes if a line of its plan is replaced. */
    private boolean passes(TimedFault line, List<Hold> replacement, HoldProbe probe) {
        List<TimedFault> lines =
                replacement.stream().map(hold -> new TimedFault(0, hold)).toList();
        Ended run = variants.perform(Variants.replace(failed.plan(), line, lines), new Trace().withProbe(probe));
        return run != null && Variants.passes(run, failed);
    }
}
