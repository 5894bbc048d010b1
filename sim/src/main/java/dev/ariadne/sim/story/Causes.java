package dev.ariadne.sim.story;

import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the likely causes of a failure in the activities of a traced run. */
public final class Causes {
    private static final int CAUSES_MAX = 3;

    private Causes() {}

    /** Returns at most three likely causes, the most likely first. The list is empty if the run has no evidence for any cause. */
    public static List<Cause> of(Chronicle chronicle) {
        List<Cause> found = new ArrayList<>(ProcessDeaths.find(chronicle));
        found.sort(Comparator.comparingInt(Cause::score).reversed());
        return List.copyOf(found.subList(0, Math.min(CAUSES_MAX, found.size())));
    }
}
