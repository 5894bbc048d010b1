package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A paragraph of a report.
 *
 * @param heading an empty string if the lines stand alone
 * @param activities the activities that the lines describe, which become key events of the page
 */
public record Section(Kind kind, String heading, List<String> lines, List<Activity> activities) {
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
        SWITCHES,
        CAUSE,
        /** Advice, or a limit of the report. */
        REMARK
    }

    public Section {
        lines = List.copyOf(lines);
        activities = List.copyOf(activities);
    }

    public Section(Kind kind, String heading, List<String> lines) {
        this(kind, heading, lines, List.of());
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

    /** Returns the heading followed by the indented lines, or only the lines if there is no heading. */
    public List<String> text() {
        return heading.isEmpty()
                ? lines
                : Stream.concat(Stream.of(heading), lines.stream().map(line -> "  " + line))
                        .toList();
    }
}
