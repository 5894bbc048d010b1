package dev.ariadne.sim.effects.compare;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rows and the values that operations have without faults, either at their end or between two of their commits. */
final class KnownStates {

    private final SetMultimap<Column, String> finalValues = HashMultimap.create();
    private final SetMultimap<Column, String> passingValues = HashMultimap.create();
    private final Set<Row> finalRows = new HashSet<>();
    private final Set<Row> passingRows = new HashSet<>();

    /** The tables whose rows the service completes after their first commit, such as jobs. */
    private final Set<String> processedTables = new HashSet<>();

    KnownStates(Learned learned, Masks masks) {

        for (Trial trial : learned.trials) {
            trial.newRows().rows().map(masks::apply).forEach(finalRows::add);
        }
        finalRows.forEach(row -> add(row, finalValues));
        for (Row row : learned.passingRows) {
            Row passing = generalize(masks.apply(row));
            passingRows.add(passing);
            add(passing, passingValues);
        }
        processedTables.addAll(learned.lateTables);
        unfinishedRows().forEach(row -> processedTables.add(row.table()));
    }

    private static void add(Row masked, SetMultimap<Column, String> values) {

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
        return !finalRows.contains(row) && !passingRows.contains(generalize(row));
    }

    /** Returns whether no row has had the value of a cell. A number must also exceed all known ones, because a lower number is a loss. */
    boolean isNew(Row row, String name) {
        Column column = new Column(row.table(), name);
        String value = generalize(row).wholeValueOf(name);
        return Stream.of(finalValues, passingValues)
                .flatMap(values -> values.get(column).stream())
                .noneMatch(known -> known.equals(value) || isLower(value, known));
    }

    /** Returns the rows that exist only between the commits of an operation. */
    Set<Row> unfinishedRows() {
        return Sets.difference(passingRows, finalRows);
    }

    /** Returns whether a cell has a value that exists only between the commits of an operation. */
    boolean isUnfinished(Row row, String name) {
        Column column = new Column(row.table(), name);
        return passingValues.containsEntry(column, row.wholeValueOf(name))
                && !finalValues.containsEntry(column, row.wholeValueOf(name));
    }

    boolean isProcessed(String table) {
        return processedTables.contains(table);
    }

    /** Returns all values that a column has without faults. */
    Set<String> valuesOf(Column column) {
        return Sets.union(finalValues.get(column), passingValues.get(column));
    }

    static boolean isLower(String one, String other) {
        return StoredRow.IS_NUMBER.test(one)
                && StoredRow.IS_NUMBER.test(other)
                && new BigDecimal(one).compareTo(new BigDecimal(other)) < 0;
    }
}
