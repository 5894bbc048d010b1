package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.nemesis.RolloutRestart;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the known patterns of bugs in the activities of a traced run. Most effects of faults are harmless, so a pattern is only a hypothesis until
 * one of the {@link Interventions} has confirmed it.
 */
public final class Patterns {
    /** The effects of faults that a correct program tolerates. */
    private static final Set<Cause.Kind> OFTEN_HARMLESS = EnumSet.of(
            Cause.Kind.LOST_RESPONSE,
            Cause.Kind.LATE_REQUEST,
            Cause.Kind.PAUSE,
            Cause.Kind.EXPIRED_LOCK,
            Cause.Kind.DUAL_WRITE);

    private Patterns() {}

    /**
     * Returns the patterns in the order in which they should be tested. Those that the failure points to come first, then those that explain more steps, and then
     * the later ones.
     *
     * <p>One fault can have several effects. A partition, for example, can both expire a lock and lose a response. If the programs have handled one of
     * the {@link DisputedValues}, a harmless kind of effect must involve such a value.
     */
    public static List<Cause> of(Chronicle chronicle) {
        if (chronicle.violation().isEmpty() || chronicle.activities().isEmpty()) {
            return List.of();
        }
        RunQueries run = new RunQueries(chronicle);
        Predicate<List<Activity>> hasDisputed =
                steps -> steps.stream().anyMatch(step -> run.disputed.in(step).isPresent());
        boolean needsValue = hasDisputed.test(chronicle.activities());
        return find(chronicle, run).stream()
                .map(cause -> hasDisputed.test(cause.activities()) ? cause.concerningFailure() : cause)
                .filter(cause ->
                        !needsValue || !OFTEN_HARMLESS.contains(cause.kind()) || hasDisputed.test(cause.activities()))
                .sorted(Comparator.comparing(Cause::concernsFailure)
                        .thenComparing(cause -> cause.table() != null)
                        .thenComparingInt(cause -> cause.activities().size())
                        .thenComparingLong(Cause::time)
                        .reversed())
                .toList();
    }

    /** Returns all occurrences of the patterns. The run may have passed. */
    static List<Cause> inVariant(Chronicle chronicle) {
        return find(chronicle, new RunQueries(chronicle));
    }

    private static List<Cause> find(Chronicle chronicle, RunQueries run) {
        List<Cause> found = new ArrayList<>();

        found.addAll(FileLosses.find(run));
        found.addAll(UnansweredRequests.find(run));
        found.addAll(Pauses.find(run));
        found.addAll(MixedVersions.find(run, chronicle.attachments(RolloutRestart.class)));
        chronicle.attachments(CauseFinder.class).forEach(finder -> found.addAll(finder.find(chronicle)));
        return found;
    }
}
