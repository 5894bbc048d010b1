package dev.ariadne.sim.effects.rows;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.Serializable;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that {@link Counts} counts, without the values that identify an operation.
 *
 * @param sharedRow is empty for a whole row. Otherwise it names a shared row, and this object stands for one cell of that row, or for its existence.
 *     The value of a numeric cell is {@link #NUMBER}, because the count has that number.
 */
public record Row(String table, String sharedRow, Map<String, String> cells) implements Serializable {
    static final String NUMBER = "<number>";
    static final String FOREIGN_KEY = "<key of another operation>";
    static final String FOREIGN_ID = "{another ID}";
    private static final int VALUE_LENGTH_MAX = 40;

    public static Row whole(String table, Map<String, String> cells) {
        return new Row(table, "", cells);
    }

    public boolean isWhole() {
        return sharedRow.isEmpty();
    }

    /** Returns whether a value is a single word, as a status is. */
    public static boolean isStatus(String value) {
        return value.matches("[\\p{L}_-]+");
    }

    public static boolean namesAnotherOperation(String value) {
        return value.contains(FOREIGN_KEY) || value.contains(FOREIGN_ID);
    }

    public boolean hasStatusIn(String column) {
        return isStatus(cells.getOrDefault(column, ""));
    }

    /** Returns this row with only the selected columns. */
    public Row withCells(Predicate<String> columns) {
        return new Row(table, sharedRow, ImmutableMap.copyOf(Maps.filterKeys(cells, columns::test)));
    }

    public boolean isNumber() {
        return !isWhole() && cells.containsValue(NUMBER);
    }

    /** Returns the table or the column that a user would ignore to hide this object. */
    public String place() {
        return isWhole() || cells.isEmpty() ? table : table + "." + Iterables.getOnlyElement(cells.keySet());
    }

    /** Returns the columns in which two rows differ. */
    public Set<String> differences(Row other) {
        return Sets.filter(
                Sets.union(cells.keySet(), other.cells.keySet()),
                column -> !Objects.equals(cells.get(column), other.cells.get(column)));
    }

    /** Returns whether two rows of one table differ at most in numbers, as a payment and its duplicate with the next ordinal do. */
    public boolean differsOnlyInNumbersFrom(Row other) {
        return table.equals(other.table)
                && differences(other).stream()
                        .flatMap(column -> Stream.of(wholeValueOf(column), other.wholeValueOf(column)))
                        .allMatch(StoredRow.IS_NUMBER);
    }

    public String wholeValueOf(String column) {
        return cells.getOrDefault(column, "null");
    }

    public String valueOf(String column) {
        return Ascii.truncate(wholeValueOf(column).replaceAll("\\s+", " "), VALUE_LENGTH_MAX, "...");
    }

    /** Names the row by its values. Those that distinguish it from the other rows come first, and the masked ones last. */
    public String describeAmong(Counts others) {
        if (!isWhole()) {
            return place() + " of " + sharedRow
                    + (isNumber() || cells.isEmpty() ? "" : " = " + String.join("", cells.values()));
        }
        return columnsAmong(others)
                .map(column -> column + "=" + valueOf(column))
                .collect(Collectors.joining(", ", table + ": ", ""));
    }

    /** Returns the whole values, in the order of {@link #describeAmong}. */
    public Map<String, String> cellsAmong(Counts others) {
        return Maps.toMap(columnsAmong(others).toList(), this::wholeValueOf);
    }

    private Stream<String> columnsAmong(Counts others) {
        return cells.keySet().stream()
                .sorted(Comparator.comparing((String column) -> valueOf(column).matches("<(key|time)>|\\*|"))
                        .thenComparing(column -> others.rows()
                                .noneMatch(other -> other.table.equals(table)
                                        && differences(other).contains(column))));
    }
}
