package dev.ariadne.sim.effects;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.observe.RowChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A difference that is harmless in some services and a bug in others. A run reports the questions with equal evidence as one.
 *
 * @param operation null if the data has no owner
 * @param step the request at whose line the report places the question
 * @param claim states the difference in a sentence without its period
 * @param advice says when the difference is harmless and when it is a bug, and how to remove the question
 */
record Question(@Nullable Operation operation, int step, String claim, RowDiff diff, Evidence evidence, String advice) {
    /**
     * Returns a question for each column and each table in which the rows differ. One question for all of them would need a decision for each
     * combination that the faults produce.
     */
    static List<Question> aboutEachPlace(
            Specification specification, Disturbance disturbance, @Nullable Operation operation, RowDiff diff) {
        String occasion = operation != null && operation.isRace
                ? "After a race, "
                : disturbance == Disturbance.NONE ? "Without faults, " : "After a fault, ";
        List<Question> questions = new ArrayList<>();
        for (RowDiff.Line line : diff.lines) {
            RowChange change = line.whole().get();
            if (Vocabulary.isUpdateTime(change.column()) && change.after().equals("null")) {
                continue; // a warning reports this
            }
            String column = change.column().replaceFirst("/.*", ""); // a JSON value can have many members
            String place = column.isEmpty() ? line.table() : new Column(line.table(), column).place();
            Evidence evidence = column.equals(change.column())
                    ? line.evidence().and(statesIn(change, specification.states()))
                    : Evidence.of(Evidence.Kind.TABLE, line.table()).and(Evidence.Kind.COLUMN, column);
            String claim = column.isEmpty()
                    ? " has " + (line.kind() == RowDiff.Kind.EXTRA ? "an unusual row" : "too few rows")
                    : operation == null
                            ? " has an unusual value"
                            : change.column().substring(column.length()) + " is " + line.after() + " instead of "
                                    + line.before();
            questions.add(new Question(
                    operation,
                    specification.firstWriterOf(Set.of(place)),
                    occasion + place + claim,
                    diff,
                    evidence,
                    "This is harmless if the data only records an attempt or an error, and a bug if a request took effect twice or only in part.\n"
                            + remedyFor(Set.of(place))));
        }
        return questions;
    }

    static Question aboutDuplicate(Specification specification, Column column, RowFindings.Mismatch duplicate) {
        Set<String> place = Set.of(column.place());
        return new Question(
                duplicate.operation(),
                specification.firstWriterOf(place),
                "Two rows have the same " + column.place() + ", which is consecutive without faults",
                new RowDiff(duplicate.expected(), duplicate.actual()),
                Evidence.of(Evidence.Kind.TABLE, column.table())
                        .and(Evidence.Kind.COLUMN, column.name())
                        .and(Evidence.Kind.STATE, "duplicate"),
                "This is harmless if the number names a batch, restarts with each day or session, or is a running total, and a bug if it must be unique.\n"
                        + remedyFor(place));
    }

    private static String remedyFor(Set<String> places) {
        return "If it is harmless, accept the question, or add " + Learned.settingFor(places) + ".";
    }

    /** Returns the statuses of a changed cell or an added row that replace a usual value. The text of an error replaces none. */
    private static Evidence statesIn(RowChange change, KnownStates states) {
        Row row = Row.whole(
                change.table(),
                change.column().isEmpty() ? change.cells() : ImmutableMap.of(change.column(), change.after()));
        return Evidence.ofAll(row.cells().keySet().stream()
                .filter(name -> row.hasStatusIn(name)
                        && states.hasValuesIn(new Column(row.table(), name))
                        && states.isNew(row, name))
                .map(name -> Evidence.of(Evidence.Kind.STATE, row.wholeValueOf(name)))
                .toList());
    }
}
