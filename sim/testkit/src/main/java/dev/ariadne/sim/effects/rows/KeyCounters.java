package dev.ariadne.sim.effects.rows;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes a shared number that follows the keys of a table, as the counter that generates them does. After equal operations, such a number always
 * has the same distance from the highest key, even if some keys were skipped meanwhile.
 */
public final class KeyCounters {
    private static final Pattern LAST_NUMBER = Pattern.compile("(?:.*\\D)?(\\d{1,18})");

    private final Map<Column, Long> atStart;

    /** @param start the data after {@link Observer#prime}, at the moment at which its rows become shared */
    KeyCounters(Snapshot start) {
        atStart = highest(start, (row, column) -> true);
    }

    /** Selects the keys that the service chooses itself. */
    public static boolean isAssignedKey(StoredRow row, Column column) {
        return !row.hasSerialKey
                && row.parentTables.stream().noneMatch(table -> row.key.startsWith(table + "="))
                && row.links.containsEntry(column.name(), row.key);
    }

    public static boolean isKey(StoredRow row, Column column) {
        return row.links.containsKey(column.name());
    }

    /**
     * Returns the shared numbers that have advanced exactly as far as one of the selected columns.
     *
     * @param now the data after another call of {@link Observer#prime}
     */
    public Counts following(Snapshot now, BiPredicate<StoredRow, Column> columns) {
        List<BigDecimal> advances = new ArrayList<>();
        highest(now, columns).forEach((column, value) -> {
            if (value > atStart.getOrDefault(column, value)) {
                advances.add(BigDecimal.valueOf(value - atStart.getOrDefault(column, value))
                        .stripTrailingZeros());
            }
        });
        Counts common = now.common();
        return common.filter(row -> row.isNumber() && advances.contains(common.get(row)));
    }

    private static Map<Column, Long> highest(Snapshot snapshot, BiPredicate<StoredRow, Column> columns) {
        Map<Column, Long> highest = new LinkedHashMap<>();
        Stream.concat(snapshot.ownedRows(), snapshot.unowned.stream())
                .forEach(row -> row.cells.forEach((name, value) -> {
                    Column column = new Column(row.table, name);
                    Matcher number = LAST_NUMBER.matcher(value);
                    if (number.matches() && columns.test(row, column)) {
                        highest.merge(column, Long.parseLong(number.group(1)), Math::max);
                    }
                }));
        return highest;
    }
}
