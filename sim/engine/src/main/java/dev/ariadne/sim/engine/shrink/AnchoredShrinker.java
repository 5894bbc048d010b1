package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes faults from a failing run, and moves the later faults so that they still hit the same code; see {@link FaultAnchors}. Without this
 * shrinker, the incident {@code Profiles} keeps three faults instead of two.
 */
public final class AnchoredShrinker {
    private final Variants variants;
    private final Ended failed;

    private AnchoredShrinker(Variants variants, Ended failed) {
        this.variants = variants;
        this.failed = failed;
    }

    /**
     * Continues after the shrinker that keeps the times of the faults, and checks its result.
     *
     * @param whole the run before shrinking
     */
    public static Shrunk improve(Variants variants, Ended whole, Shrunk shrunk) {
        return new AnchoredShrinker(variants, whole).improve(shrunk);
    }

    private Shrunk improve(Shrunk shrunk) {
        List<TimedFault> left = shrunk.run().faultsBeforeFailure();
        boolean hasShifted = !left.equals(
                failed.faultsBeforeFailure().stream().limit(left.size()).toList());
        Variants.Run run = hasShifted || left.size() > 1 ? variants.traced(shrunk.run()) : null;
        if (run == null || !variants.failsLike(run.result(), failed)) {
            return shrunk;
        }
        Variants.Run original = hasShifted ? variants.traced(failed) : null;
        if (original == null
                || !variants.failsLike(original.result(), failed)
                || left.stream().allMatch(fault -> hitsSameCode(fault, run, original))) {
            Variants.Run smaller = shrink(run);
            return smaller.equals(run) ? shrunk : replace(shrunk, smaller);
        }
        // The remaining faults now hit other code, so the run may show another bug with the same symptom.
        Variants.Run anchored = keepOnly(original, left);
        Variants.Run smaller = shrink(anchored == null ? original : anchored);
        return smaller.equals(original) ? shrunk.from(Shrunk.Source.SHIFTED) : replace(shrunk, smaller);
    }

    private Shrunk replace(Shrunk shrunk, Variants.Run smaller) {
        boolean isMinimal = smaller.result().faultsBeforeFailure().size() == 1 || !variants.isOver();
        return new Shrunk(smaller.result(), isMinimal, shrunk.otherFailures());
    }

    /** Returns a run with as few faults as possible, which is the given run if none can be removed. */
    private Variants.Run shrink(Variants.Run run) {
        List<TimedFault> faults = run.result().faultsBeforeFailure();
        if (faults.size() < 2) {
            return run;
        }
        Variants.Run calm = variants.traced(with(run, List.of()));
        for (TimedFault fault : Lists.reverse(faults)) {
            Variants.Run alone = calm == null ? null : addLast(run, calm, fault);
            if (alone != null) {
                return alone;
            }
        }
        for (int i = 0; i < faults.size() && faults.size() > 2; i++) {
            List<TimedFault> others = new ArrayList<>(faults);
            others.remove(i);
            Variants.Run smaller = keepOnly(run, others);
            if (smaller != null) {
                return shrink(smaller);
            }
        }
        return run;
    }

    private static boolean hitsSameCode(TimedFault fault, Variants.Run one, Variants.Run other) {
        Optional<Activity> first = FaultAnchors.anchorOf(fault, one.chronicle());
        Optional<Activity> second = FaultAnchors.anchorOf(fault, other.chronicle());
        return FaultVariants.waitsForStep(fault.fault())
                || first.isEmpty()
                || second.isEmpty()
                || FaultAnchors.isSameCode(first.get(), second.get());
    }

    /** Returns a failing run that has only some faults of the original run, each at its anchor, or null if no such run is found. */
    private Variants.@Nullable Run keepOnly(Variants.Run original, List<TimedFault> faults) {
        List<TimedFault> placed = new ArrayList<>();
        for (TimedFault fault : faults) {
            Variants.Run partial = variants.traced(with(original, placed));
            if (partial == null) {
                return null;
            } else if (placed.size() == faults.size() - 1) {
                return addLast(original, partial, fault);
            }
            placed.add(FaultAnchors.moved(fault, original.chronicle(), partial.chronicle()).stream()
                    .findFirst()
                    .orElse(fault));
        }
        return null;
    }

    private Variants.@Nullable Run addLast(Variants.Run original, Variants.Run partial, TimedFault fault) {
        for (TimedFault moved : FaultAnchors.moved(fault, original.chronicle(), partial.chronicle())) {
            List<TimedFault> faults =
                    new ArrayList<>(Switches.otherFaults(partial.result().plan()));
            faults.add(moved);
            Ended run = variants.failingLike(failed, with(original, faults));
            if (run != null
                    && run.plan().faults().containsAll(faults)
                    && run.faultsBeforeFailure().size() <= faults.size()) {
                // Without the budget for its trace, the run is still smaller, but shrinks no further.
                Variants.Run traced = variants.traced(run);
                return new Variants.Run(run, traced == null ? new Chronicle() : traced.chronicle());
            }
        }
        return null;
    }

    private static Plan with(Variants.Run run, List<TimedFault> faults) {
        Plan plan = run.result().plan();
        return plan.withSortedFaults(
                Stream.concat(Switches.of(plan).stream(), faults.stream()).toList());
    }
}
