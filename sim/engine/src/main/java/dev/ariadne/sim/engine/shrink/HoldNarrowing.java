package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault.Hold;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.world.HoldProbe;
import dev.ariadne.sim.world.HoldProbe.Step;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the two accesses of a race by experiment. A hold that a failure needs usually begins before the access that matters, and lasts longer than
 * necessary. This class moves the hold to the thread's last access at which the run still fails. It then ends the hold directly after the first
 * conflicting access of another thread with which the run still fails.
 */
final class HoldNarrowing {
    /** Each hold costs several runs, so only this many of the last holds are changed. */
    private static final int SWITCHES_MAX = 8;

    /** The duration of a hold that replaces several preemptions. */
    private static final long LENGTHENED_NANOS = 1_000_000;

    /** The number of lengthened holds that are narrowed before the original switches are. */
    private static final int LENGTHENED_MAX = 3;

    private static final int ENCLOSING_CALLS_MAX = 3;
    private static final int STRIDE_FACTOR = 4;

    private final Variants variants;
    private Ended failed;

    /** The index of the plan line that is being narrowed. */
    private int line;

    private HoldNarrowing(Variants variants, Ended failed) {
        this.variants = variants;
        this.failed = failed;
    }

    /** Returns a run that fails in the same way, with narrower holds. */
    static Ended narrow(Variants variants, Ended failed) {
        HoldNarrowing narrowing = new HoldNarrowing(variants, failed);
        if (Switches.isCrowd(failed.plan())) {
            narrowing.narrow(failed.plan().faults().size() - 1); // the other threads run the same code
        } else if (!narrowing.lengthenOne()) {
            narrowing.narrowEach();
        }
        return narrowing.failed;
    }

    /** Narrows only the last hold of a plan. Returns nothing if that hold has no conflicting access. */
    static Optional<Ended> narrowLast(Variants variants, Ended failed) {
        HoldNarrowing narrowing = new HoldNarrowing(variants, failed);
        return narrowing.narrow(failed.plan().faults().size() - 1) ? Optional.of(narrowing.failed) : Optional.empty();
    }

    private void narrowEach() {
        List<TimedFault> lines = failed.plan().faults();
        int holdsLeft = SWITCHES_MAX;
        for (int index = lines.size() - 1; index >= 0 && holdsLeft > 0; index--) {
            if (lines.get(index).fault() instanceof Hold) {
                holdsLeft--;
                narrow(index);
            }
        }
    }

    /**
     * Tries to replace several switches with one longer hold, which usually achieves the same. Each hold is first tried alone, and then with the
     * other switches. Returns true if such a hold has a conflicting access, and otherwise keeps the original run.
     */
    private boolean lengthenOne() {
        Ended original = failed;
        Plan plan = failed.plan();
        List<TimedFault> switches = Switches.of(plan);
        long permitted = Simulator.of(failed.sim()).schedule().longestHoldNanos();
        long nanos = switches.stream()
                .mapToLong(each -> each.fault() instanceof Hold hold ? hold.nanos() : 0)
                .reduce(Math.min(LENGTHENED_NANOS, permitted), Math::max);
        if (switches.size() < 2 || nanos == 0) {
            return false;
        }
        List<List<TimedFault>> alone = new ArrayList<>();
        List<List<TimedFault>> prepared = new ArrayList<>();
        for (int index = Math.max(0, switches.size() - SWITCHES_MAX); index < switches.size(); index++) {
            if (switches.get(index).fault() instanceof Hold hold) {
                TimedFault longer = new TimedFault(0, new Hold(hold.node(), hold.site(), hold.nth(), nanos));
                alone.add(0, List.of(longer));
                List<TimedFault> all = new ArrayList<>(switches);
                all.remove(index);
                all.add(longer);
                prepared.add(0, all);
            }
        }
        int attempts = 0;
        for (List<TimedFault> lines : Iterables.concat(alone, prepared)) {
            if (attempts < LENGTHENED_MAX && fails(Switches.withOnly(plan, lines))) {
                attempts++;
                dropEarlierSwitches();
                if (narrow(Switches.of(failed.plan()).size() - 1)) {
                    return true;
                }
                failed = original;
            }
        }
        return false;
    }

    private void dropEarlierSwitches() {
        int count = Switches.of(failed.plan()).size();
        for (int index = count - 2; index >= Math.max(0, count - SWITCHES_MAX); index--) {
            List<TimedFault> others = new ArrayList<>(Switches.of(failed.plan()));
            others.remove(index);
            fails(Switches.withOnly(failed.plan(), others));
        }
    }

    /** Narrows the hold in a line of the plan. Returns whether it has a conflicting access. */
    private boolean narrow(int index) {
        line = index;
        List<TimedFault> others = new ArrayList<>(failed.plan().faults());
        others.remove(line);
        HoldProbe probe = RaceReversal.probeOf(hold());
        Ended without = run(failed.plan().withFaults(others), probe);
        if (without == null) {
            return false; // a run that hung may still be filling its probe
        }
        if (variants.failsLike(without, failed)) {
            fails(without.plan()); // changing the other holds has made this hold unnecessary
            return false;
        }
        List<Step> steps = probe.steps();
        if (steps.isEmpty()) {
            return false;
        }
        int at = move(steps);
        return shorten() || tryEnclosingCalls(steps.subList(0, at + 1));
    }

    private Hold hold() {
        return (Hold) failed.plan().faults().get(line).fault();
    }

    /** Moves the hold from the first step to the last step at which the run fails, and returns the index of that step. */
    private int move(List<Step> steps) {
        Ended unmoved = failed;
        int at = 0;
        while (true) {
            List<Integer> later = outsideNewLocks(steps, at);
            int last = lastThatFails(later.size(), index -> failsAt(steps.get(later.get(index))));
            at = last < 0 ? at : later.get(last);
            // The race may be inside the next critical section, if the other thread does not take the lock.
            if (at + 1 == steps.size() || later.contains(at + 1) || !failsAt(steps.get(at + 1))) {
                break;
            }
            at++;
        }
        if (at + 1 == HoldProbe.STEPS_MAX) {
            failed = unmoved; // the place of the hold does not matter
            return 0;
        }
        return at;
    }

    /** Returns the later steps outside the critical sections that begin after the given step. A hold inside them could block the other thread. */
    private static List<Integer> outsideNewLocks(List<Step> steps, int after) {
        List<Integer> found = new ArrayList<>();
        int locks = steps.get(after).locks();
        for (int index = after + 1; index < steps.size(); index++) {
            if (steps.get(index).locks() <= locks) {
                locks = steps.get(index).locks();
                found.add(index);
            }
        }
        return found;
    }

    /** Ends the hold directly after a conflicting access. Returns whether there is such an access with which the run still fails. */
    private boolean shorten() {
        Hold hold = hold();
        HoldProbe probe = RaceReversal.probeOf(hold());
        if (run(failed.plan(), probe) == null) {
            return false;
        }
        List<Long> times = Lists.reverse(probe.conflictNanos());
        IntPredicate failsAfter =
                index -> failsWith(new Hold(hold.node(), hold.site(), hold.nth(), times.get(index) + 1));
        return hold.nanos() == 0 ? !times.isEmpty() : lastThatFails(times.size(), failsAfter) >= 0;
    }

    /**
     * Moves the hold back to a call that is in progress at the last step, if that call has a conflict. For example, a map calls {@code hashCode}
     * before it changes, so the last access at which the run fails is inside that method.
     */
    private boolean tryEnclosingCalls(List<Step> steps) {
        Ended unmoved = failed;
        long depth = Long.MAX_VALUE;
        int calls = 0;
        for (Step step : Lists.reverse(steps)) {
            boolean encloses = step.depth() < depth && depth != Long.MAX_VALUE && step.isCall();
            if (encloses && calls++ < ENCLOSING_CALLS_MAX && failsAt(step) && shorten()) {
                return true;
            }
            depth = Math.min(depth, step.depth());
        }
        failed = unmoved;
        return false;
    }

    /** Returns an index that fails and whose successor does not, or −1 if the first index does not fail. The search prefers small indexes. */
    private static int lastThatFails(int size, IntPredicate fails) {
        int low = -1;
        int high = size;
        for (int stride = 1; high - low > 1; stride = Math.min(size, stride * STRIDE_FACTOR)) {
            int next = low + Math.min(stride, (high - low) / 2);
            if (fails.test(next)) {
                low = next;
            } else {
                high = next;
            }
        }
        return low;
    }

    private @Nullable Ended run(Plan plan, HoldProbe probe) {
        return variants.perform(plan, new Trace().withProbe(probe));
    }

    private boolean failsAt(Step step) {
        return failsWith(new Hold(hold().node(), step.site(), step.nth(), hold().nanos()));
    }

    private boolean failsWith(Hold hold) {
        List<TimedFault> lines = new ArrayList<>(failed.plan().faults());
        lines.set(line, new TimedFault(0, hold));
        return fails(failed.plan().withFaults(lines));
    }

    /** Runs a plan, and keeps that run if it fails in the same way. */
    private boolean fails(Plan plan) {
        Ended run = variants.failingLike(failed, plan);
        if (run == null) {
            return false;
        }
        failed = run;
        return true;
    }
}
