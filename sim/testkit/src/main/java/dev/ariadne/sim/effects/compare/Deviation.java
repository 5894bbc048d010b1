package dev.ariadne.sim.effects.compare;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.observe.RowChange;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A difference in the rows that an error handler of a correct service can cause too, such as a higher count of attempts. It is wrong data if a response,
 * a stub or a topic shows it. Otherwise, its place counts as not compared.
 *
 * @param operation null if the data has no owner
 * @param place the table or the column that differs
 * @param claim states the difference in a sentence without its period
 * @param status the status that marks the request as abandoned, or an empty string
 * @param step the request at whose line the report places the difference
 */
public record Deviation(
        @Nullable Operation operation,
        Kind kind,
        String place,
        String claim,
        String status,
        RowDiff diff,
        Evidence evidence,
        int step) {
    /** Says how the difference can reach a client. */
    enum Kind {
        /** The service has sent it to a stub or a topic. */
        SENT,
        /** It is visible if the operation has a response that no permitted order has. */
        STORED,
        /** The service has undone a request that it never acknowledged. A read that shows the new status only confirms that failure. */
        UNDONE,
        /** It is visible if a response contains the date. Responses are otherwise compared without their times. */
        DATE
    }

    /** Describes one line of a diff. One finding for all lines would need an accepted entry for each combination that the faults produce. */
    static Deviation of(
            Specification specification,
            Disturbance disturbance,
            @Nullable Operation operation,
            Kind kind,
            RowDiff diff,
            RowDiff.Line line) {
        String occasion = operation != null && operation.isRace
                ? "After a race, "
                : disturbance == Disturbance.NONE ? "Without faults, " : "After a fault, ";
        RowChange change = line.whole().get();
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
        int step = specification.firstWriterOf(Set.of(place));
        return new Deviation(operation, kind, place, occasion + place + claim, "", diff, evidence, step);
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
