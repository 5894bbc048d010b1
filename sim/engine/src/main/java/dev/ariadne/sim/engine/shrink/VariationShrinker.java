package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Variation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Resets the variations that a failure does not need, and describes the others. */
public final class VariationShrinker {
    /**
     * A variation also changes the timing of a run, so a rare failure can disappear without it by chance. A report calls a variation necessary only if
     * this many runs with other random choices fail with it, and none of them fails without it.
     */
    private static final int CONFIRMATIONS = 3;

    private static final int CONTROLS_MAX = 8;

    private VariationShrinker() {}

    static Ended shrink(Variants variants, Ended failed) {
        List<Variation> all = RunSpec.variationsUsedIn(failed.plan());
        Ended regular = all.size() > 1 ? variants.failingLike(failed, without(failed.plan(), all)) : null;
        if (regular != null) {
            return regular;
        }
        Ended smallest = failed;
        for (Variation variation : all) {
            Ended run = variants.failingLike(failed, without(smallest.plan(), List.of(variation)));
            smallest = run == null ? smallest : run;
        }
        return smallest;
    }

    private static Plan without(Plan plan, List<Variation> variations) {
        return RunSpec.replaying(plan).withoutVariations(variations).given();
    }

    /** Returns the lines of a report about the variations of a shrunk run. */
    public static Optional<Section> describe(Variants variants, Ended failed) {
        List<Variation> left = RunSpec.variationsUsedIn(failed.plan());
        List<String> lines = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Variation variation : left) {
            if (left.size() <= 2 && isNecessary(variants, failed, variation)) {
                lines.add("The run fails only if " + variation.condition + ".");
                failed.sim()
                        .world()
                        .variations()
                        .exampleOf(variation)
                        .ifPresent(text -> lines.add("For example, " + text + "."));
            } else {
                others.add(variation.knob);
            }
        }
        if (!others.isEmpty()) {
            lines.add("The run has variations that the failure may not need: " + String.join(", ", others) + ".");
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(Section.remark(lines));
    }

    private static boolean isNecessary(Variants variants, Ended failed, Variation variation) {
        int confirmed = -1; // the run itself confirms nothing, because the search has selected it for its failure
        for (int salt = 0; salt <= CONTROLS_MAX && confirmed < CONFIRMATIONS; salt++) {
            Plan plan = salt == 0 ? failed.plan() : failed.plan().withReseeds(List.of(new Reseed(1, salt)));
            Ended regular = variants.perform(without(plan, List.of(variation)));
            if (regular == null || !Variants.passes(regular, failed)) {
                return false;
            }
            confirmed += salt == 0 || variants.failingLike(failed, plan) != null ? 1 : 0;
        }
        return confirmed == CONFIRMATIONS;
    }
}
