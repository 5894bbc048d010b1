package dev.ariadne.sim.story;

import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the likely causes of a failure in the activities of a traced run.
 *
 * <p>Most effects of faults are harmless, so each analysis scores its findings by the evidence that connects them with the failure. A finding needs
 * 40 points to be reported. The weights are chosen so that a mere consequence of a fault stays below that threshold, and one independent piece of
 * evidence lifts it above the threshold. Examples of such evidence are that the failure's message quotes the affected data, or that shrinking has
 * kept the fault.
 */
public final class Causes {
    private static final int CAUSES_MAX = 3;
    private static final int SCORE_MIN = 40;

    /** A finding is dropped if it has less than this share of the best score. */
    private static final double SHARE_MIN = 0.6;

    private Causes() {}

    /** Returns at most three likely causes of different kinds, the most likely first. The list is empty if the run passed or has no evidence for any cause. */
    public static List<Cause> of(Chronicle chronicle) {
        return of(chronicle, false);
    }

    /**
     * Like {@link #of(Chronicle)}.
     *
     * @param isShrunk whether removing any one fault would make the run pass, which makes every fault a suspect
     */
    public static List<Cause> of(Chronicle chronicle, boolean isShrunk) {
        if (chronicle.violation().isEmpty() || chronicle.activities().isEmpty()) {
            return List.of();
        }
        Evidence run = new Evidence(chronicle, isShrunk);
        List<Cause> found = new ArrayList<>();
        found.addAll(Deadlocks.find(run));
        found.addAll(Races.find(run));
        found.addAll(FileLosses.find(run));
        found.addAll(ProcessDeaths.find(run));
        found.addAll(UnansweredRequests.find(run));
        found.addAll(Pauses.find(run));
        for (CauseFinder finder : chronicle.attachments(CauseFinder.class)) {
            found.addAll(finder.find(chronicle, run.isEveryFaultSuspect()));
        }
        found.sort(Comparator.comparingInt(Cause::score)
                .thenComparingLong(Cause::time)
                .reversed());

        List<Cause> likely = new ArrayList<>();
        Set<Cause.Kind> seen = EnumSet.noneOf(Cause.Kind.class);
        for (Cause cause : found) {
            boolean isStrong = cause.score()
                    >= Math.max(SCORE_MIN, SHARE_MIN * found.get(0).score());
            if (isStrong && likely.size() < CAUSES_MAX && seen.add(cause.kind())) {
                likely.add(cause);
            }
        }
        return List.copyOf(likely);
    }
}
