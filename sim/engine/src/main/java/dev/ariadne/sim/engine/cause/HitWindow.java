package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Origin;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run in which a fault causes the failure. Its activities belong to the run without that fault.
 *
 * @param after the run passes if the fault begins just before this activity; null if no such activity was found
 * @param before the run passes if the fault begins just after this activity; null if no such activity was found
 * @param inside the activities between them
 */
record HitWindow(@Nullable Activity after, @Nullable Activity before, List<Activity> inside) {
    static final HitWindow UNKNOWN = new HitWindow(null, null, List.of());

    private static final int DESCRIPTION_MAX = 70;

    /** Returns whether the edges say where the fault must hit. The end of the workload does not, and neither do two passes of one frequent call or two reads. */
    boolean isInformative() {
        if (after == null || before == null) {
            return after != null;
        }
        boolean isRepetition = Places.isSameStack(after, before)
                && (recurs(after) || after.description().equals(before.description()));
        return !isRepetition && (changesState(after) || changesState(before));
    }

    /** Returns whether the window lies between two changes that belong to one request. */
    boolean isWithinOperation() {
        return after != null
                && before != null
                && changesState(after)
                && changesState(before)
                && !line(after).equals(line(before))
                && before.kind() != Activity.Kind.RESPONSE
                && inside.stream().noneMatch(activity -> activity.kind() == Activity.Kind.RESPONSE);
    }

    private static boolean changesState(Activity activity) {
        return activity.kind().isEffect()
                || List.of(Activity.Kind.CREATE, Activity.Kind.TRUNCATE, Activity.Kind.SYNC)
                        .contains(activity.kind());
    }

    private boolean recurs(Activity edge) {
        return inside.stream().anyMatch(other -> other.kind() == edge.kind() && Places.isSameStack(other, edge));
    }

    /** Returns text such as "after Ledger.java:21 and before Ledger.java:22". At least one edge must be known. */
    String lines() {
        return edges(this::line);
    }

    /** Like {@link #lines}, but also describes the activities. */
    String description() {
        return edges(edge -> line(edge) + " (" + Excerpts.describe(edge, DESCRIPTION_MAX) + ")");
    }

    private String edges(Function<Activity, String> describe) {
        return Stream.concat(
                        Stream.ofNullable(after).map(edge -> "after " + describe.apply(edge)),
                        Stream.ofNullable(before).map(edge -> "before " + describe.apply(edge)))
                .collect(Collectors.joining(" and "));
    }

    /** Prefers the line in a method that leads to both edges, because the activities themselves are often in helper methods. */
    private String line(Activity edge) {
        Activity other = edge.equals(after) ? before : after;
        List<StackTraceElement> frames = edge.origin().frames();
        // The method that sends a response is a server's general loop, which says nothing about either edge.
        boolean hasResponse =
                edge.kind() == Activity.Kind.RESPONSE || (other != null && other.kind() == Activity.Kind.RESPONSE);
        List<StackTraceElement> others =
                other == null || hasResponse ? List.of() : other.origin().frames();
        return frames.stream()
                .filter(frame -> !others.contains(frame))
                .filter(frame -> others.stream().anyMatch(peer -> isSameMethod(frame, peer)))
                .reduce((inner, outer) -> outer)
                .map(frame -> Places.callSite(
                        frame.equals(frames.get(0)) ? edge.origin() : new Origin("", List.of(frame), false)))
                .orElseGet(() -> Places.callSite(edge.origin()));
    }

    private static boolean isSameMethod(StackTraceElement one, StackTraceElement other) {
        return one.getClassName().equals(other.getClassName())
                && one.getMethodName().equals(other.getMethodName());
    }
}
