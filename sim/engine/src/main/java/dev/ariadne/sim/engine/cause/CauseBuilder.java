package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the evidence for one possible {@link Cause}. */
final class CauseBuilder {
    private final List<String> details = new ArrayList<>();
    private final List<Activity> activities = new ArrayList<>();
    private boolean concernsFailure;

    /** Records whether a piece of evidence connects the cause with the failure. */
    void concernsFailureIf(boolean hasEvidence) {
        concernsFailure |= hasEvidence;
    }

    /** Adds a line of detail, and the activities that it refers to. */
    void detail(String text, Activity... referred) {
        details.add(text);
        activities.addAll(List.of(referred));
    }

    void refer(Activity activity) {
        activities.add(activity);
    }

    /** @param main the activity that gives the cause its machine and time */
    Cause cause(Cause.Kind kind, Activity main, String summary) {
        activities.add(main);
        List<Activity> ordered = activities.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Activity::number))
                .toList();
        return new Cause(kind, main.machine(), main.time(), summary, details, ordered, concernsFailure);
    }

    /**
     * Returns an activity's source line and thread. A single line often explains little, so the text also names the
     * library that the line calls, or else the line's caller.
     */
    static String where(Activity activity) {
        Origin origin = activity.origin();
        if (origin.frames().isEmpty()) {
            return "an unknown line" + (origin.thread().isEmpty() ? "" : ", " + origin);
        }
        StackTraceElement library = origin.library();
        if (library != null) {
            return origin + " (in a library at " + Origin.line(library) + ")";
        }
        return origin.frames().stream()
                .map(Origin::line)
                .filter(line -> !line.equals(origin.line()))
                .findFirst()
                .map(caller -> origin + " (called from " + caller + ")")
                .orElse(origin.toString());
    }
}
