package dev.ariadne.sim.debug;

import com.google.common.primitives.Ints;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.EventKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stops a run at the moment when it records an event or an activity. */
public final class EventStop {
    /** The name of the run's failure. */
    public static final String FAILURE = "failure";

    private EventStop() {}

    /** Returns the name by which a user requests a stop at an activity. */
    public static String nameOf(Activity activity) {
        return "a" + activity.number();
    }

    /** Returns the number of the activity with the given name, or null if the text is not such a name. */
    public static @Nullable Integer activityNamed(String where) {
        return where.matches("a\\d{1,9}") ? Integer.valueOf(where.substring(1)) : null;
    }

    /** @param where the name of an activity, {@link #FAILURE}, the number of an event, or a part of an event's text */
    public static void watch(Chronicle chronicle, String where, Breakpoint breakpoint) {
        Integer activityNumber = activityNamed(where);
        if (activityNumber != null) {
            chronicle.onActivity(activity -> {
                if (activity.number() == activityNumber) {
                    List<StackTraceElement> frames = activity.origin().frames();
                    breakpoint.hit(describe(activity, chronicle), frames.isEmpty() ? null : frames.get(0));
                }
            });
            return;
        }
        Integer number = Ints.tryParse(where);
        chronicle.onEvent(event -> {
            String text = event.kind() + " " + event.text();
            boolean matches = where.equals(FAILURE)
                    ? event.is(EventKind.VIOLATION)
                    : number == null ? text.contains(where) : event.number() == number;
            if (matches) {
                breakpoint.hit("event " + event.number() + ": " + text, null);
            }
        });
    }

    /** Returns text such as {@code a42, server: sync notes.txt at NoteServer.java:36, thread "main"}. */
    public static String describe(Activity activity, Chronicle chronicle) {
        String origin = activity.origin().toString();
        return nameOf(activity) + ", " + chronicle.nameOf(activity.machine()) + ": " + activity.description()
                + (origin.isEmpty() ? "" : " at " + origin);
    }

    /** Returns whether the current thread, which is recording an activity, is at the source line that the activity names. */
    public static boolean isAtOrigin(Activity activity) {
        List<StackTraceElement> frames = activity.origin().frames();
        return frames.isEmpty() || (Breakpoint.depthOf(frames.get(0)) >= 0 && ObservedRun.isCurrentThread(activity));
    }
}
