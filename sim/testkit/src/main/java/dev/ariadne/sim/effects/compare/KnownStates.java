package dev.ariadne.sim.effects.compare;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.observe.RowChange;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rows and the values that operations have without faults, either at their end or between two of their commits. */
final class KnownStates {
    private final Masks masks;
    private final SetMultimap<Column, String> finalValues = HashMultimap.create();
    private final SetMultimap<Column, String> passingValues = HashMultimap.create();
    private final Set<Row> finalRows = new HashSet<>();
    private final Set<Row> passingRows = new HashSet<>();

    /** The final and the passing rows, without their bookkeeping. */
    private final Set<Row> rows = new HashSet<>();

    KnownStates(Learned learned, Masks masks) {
        this.masks = masks;
        for (Trial trial : learned.trials) {
            trial.newRows().rows().map(masks::applyExactly).forEach(finalRows::add);
        }
        finalRows.forEach(row -> add(row, finalValues));
        for (Row row : learned.passingRows) {
            Row passing = generalize(masks.applyExactly(row));
            passingRows.add(passing);
            add(passing, passingValues);
        }
    }

    private void add(Row masked, SetMultimap<Column, String> values) {
        rows.add(masks.withoutBookkeeping(masked));
        masked.cells().forEach((name, value) -> values.put(new Column(masked.table(), name), value));
    }

    /** No mask is learned for a column that is empty in the end, such as the holder of a lease, although its value may vary. */
    private Row generalize(Row row) {
        Map<String, String> cells = new LinkedHashMap<>(row.cells());
        cells.replaceAll((name, value) -> {
            Column column = new Column(row.table(), name);
            return !finalValues.containsKey(column) && Masks.hasDigit(value) ? "*" : value;
        });
        return Row.whole(row.table(), cells);
    }

    boolean hasValuesIn(Column column) {
        return finalValues.containsKey(column);
    }

    /** Returns whether no operation has had a masked row. */
    boolean isNew(Row row) {
        return !rows.contains(row) && !rows.contains(generalize(row));
    }

    /** Returns whether no row has had the value of a cell. A number must also exceed all known ones, because a lower number is a loss. */
    boolean isNew(Row row, String name) {
        Column column = new Column(row.table(), name);
        String value = generalize(row).wholeValueOf(name);
        return Stream.of(finalValues, passingValues)
                .flatMap(values -> values.get(column).stream())
                .noneMatch(known -> known.equals(value) || isLower(value, known));
    }

    /**
     * Returns whether a number lacks an increment, so that it has the value of an earlier state. Any other lower number may count down, as the
     * remaining retries of a job do. Outside a race, the whole row must have an earlier state, because a recovery that skips a state also leaves a lower
     * version.
     *
     * @param actual the exactly masked rows that contain the number
     */
    boolean lacksIncrement(RowChange change, Counts actual, Operation operation) {
        Column column = new Column(change.table(), change.column());
        return isLower(change.after(), change.before())
                && ((operation.isRace && finalValues.containsEntry(column, change.after()))
                        || actual.rows()
                                .filter(row -> row.table().equals(change.table()))
                                .filter(row -> row.wholeValueOf(change.column()).equals(change.after()))
                                .anyMatch(row -> finalRows.contains(row) || passingRows.contains(generalize(row))));
    }

    static boolean isLower(String one, String other) {
        return StoredRow.IS_NUMBER.test(one)
                && StoredRow.IS_NUMBER.test(other)
                && new BigDecimal(one).compareTo(new BigDecimal(other)) < 0;
    }
}
