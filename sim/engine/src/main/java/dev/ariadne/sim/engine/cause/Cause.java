package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A possible cause of a failure, in the program's terms. A report calls it the cause only after an intervention has confirmed it.
 *
 * @param machine the number of the machine on which it happened
 * @param time nanoseconds of simulated time
 * @param summary one sentence that says what happened
 * @param details a few lines of evidence, with source lines
 * @param activities the activities that the text refers to, in the order in which they happened
 * @param concernsFailure whether the failure points to it, for example because its message quotes the affected data
 * @param table the steps of the two actors of a race, or null
 */
public record Cause(
        Kind kind,
        int machine,
        long time,
        String summary,
        List<String> details,
        List<Activity> activities,
        boolean concernsFailure,
        @Nullable SideBySide table) {
    /** The kinds of causes that a report can name. */
    public enum Kind {
        UNSYNCED_DATA,
        UNSYNCED_RENAME,
        UNSYNCED_CREATION,
        UNSYNCED_DELETION,
        UNFLUSHED_BUFFER,
        LOST_RESPONSE,
        LATE_REQUEST,
        PAUSE,
        RACE,
        LOST_UPDATE,
        EXPIRED_LOCK,
        DUAL_WRITE,
        MIXED_VERSIONS,

        INTERRUPTION,
    }

    public Cause {
        details = List.copyOf(details);
        activities = List.copyOf(activities);
    }

    public Cause(
            Kind kind,
            int machine,
            long time,
            String summary,
            List<String> details,
            List<Activity> activities,
            boolean concernsFailure) {
        this(kind, machine, time, summary, details, activities, concernsFailure, null);
    }

    /** Adds the intervention, which completes the words "the run passes if". */
    public Cause confirmedBy(String intervention) {
        List<String> all = Stream.concat(details.stream(), Stream.of("confirmed: the run passes if " + intervention))
                .toList();
        return new Cause(kind, machine, time, summary, all, activities, concernsFailure, table);
    }

    public Cause concerningFailure() {
        return new Cause(kind, machine, time, summary, details, activities, true, table);
    }

    /** Returns the summary, followed by the details and the table, indented by two spaces. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(prose());
        if (table != null) {
            table.lines().forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    List<String> prose() {
        return Stream.concat(Stream.of(summary), details.stream().map("  "::concat))
                .toList();
    }
}
