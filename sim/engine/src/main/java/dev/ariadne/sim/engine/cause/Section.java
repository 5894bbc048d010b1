package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A paragraph of a report.
 *
 * @param heading an empty string if the lines stand alone
 * @param prose the lines that precede the table
 * @param activities the activities that the lines describe, which become key events of the page
 * @param table the steps of two concurrent actors, or null
 */
public record Section(
        Kind kind,
        String heading,
        List<String> prose,
        List<Activity> activities,
        @Nullable SideBySide table) {
    /** The subjects of sections. The JSON results use these names. */
    public enum Kind {
        INVARIANT,
        FAULTS,
        OPERATIONS,
        EVENTS,
        STACK,
        /** The calls of one operation. */
        HISTORY,
        /** The activities that involve a disputed value. */
        VALUE,
        DIFFERENCES,
        ANOMALY,
        /** A variable whose loss in a restart the failure needs. */
        LOST_STATE,
        SWITCHES,
        CAUSE,
        /** Advice, or a limit of the report. */
        REMARK
    }

    public Section {
        prose = List.copyOf(prose);
        activities = List.copyOf(activities);
    }

    public Section(Kind kind, String heading, List<String> lines, List<Activity> activities) {
        this(kind, heading, lines, activities, null);
    }

    public Section(Kind kind, String heading, List<String> lines) {
        this(kind, heading, lines, List.of());
    }

    /** Presents an unconfirmed cause as evidence. */
    static Section of(Kind kind, String heading, Cause cause) {
        return new Section(kind, heading, cause.prose(), cause.activities(), cause.table());
    }

    public static Section remark(List<String> lines) {
        return new Section(Kind.REMARK, "", lines);
    }

    public static Section remark(String line) {
        return remark(List.of(line));
    }

    /** Returns the activities that a report describes, those of its cause first. */
    public static List<Activity> keyActivities(List<Section> evidence, Optional<Cause> cause) {
        return Stream.concat(
                        cause.stream().map(Cause::activities), evidence.stream().map(Section::activities))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Returns the prose, followed by the table as plain text. */
    public List<String> lines() {
        String indent = prose.isEmpty() ? "" : "  ";
        Stream<String> rows = Stream.ofNullable(table).flatMap(steps -> steps.lines().stream());
        return Stream.concat(prose.stream(), rows.map(indent::concat)).toList();
    }

    /** Returns the heading followed by the indented lines, or only the lines if there is no heading. */
    public List<String> text() {
        return heading.isEmpty()
                ? lines()
                : Stream.concat(Stream.of(heading), lines().stream().map(line -> "  " + line))
                        .toList();
    }
}
