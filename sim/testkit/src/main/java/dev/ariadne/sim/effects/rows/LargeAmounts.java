package dev.ariadne.sim.effects.rows;

import com.google.common.collect.Maps;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the numbers that are as large as the current time since 1970, but do not follow the clock. Equal operations write equal amounts, however much
 * time has passed between them.
 */
public final class LargeAmounts {
    /** Even a time without seconds advances during this pause. */
    private static final Duration PAUSE = Duration.ofSeconds(61);

    /** In every time zone, an hour and a day begin at a multiple of this. */
    private static final long QUARTER_HOUR_SECONDS = 900;

    private static final int DIGITS_OF_SECONDS = 10;

    private LargeAmounts() {}

    /**
     * Runs two rounds of operations if any number resembles a time, and returns the columns that both rounds have changed equally.
     *
     * @param settling is ample for the background work of a request
     */
    public static Set<Column> find(Observer observer, Service service, Duration settling) {
        List<StoredRow> start = observer.rows();
        Set<Column> columns = new LinkedHashSet<>();
        start.forEach(row -> Maps.filterValues(row.times, StoredRow.IS_NUMBER::test)
                .keySet()
                .forEach(name -> columns.add(new Column(row.table, name))));
        if (columns.isEmpty()) {
            return columns;
        }
        observer.prime();
        service.idle(settling.plus(PAUSE));
        List<StoredRow> between = observer.rows();
        observer.prime();
        service.idle(settling);
        List<StoredRow> end = observer.rows();
        columns.removeIf(column -> {
            List<BigDecimal> changes = changesOf(column, start, between);
            return changes.isEmpty()
                    || !changes.equals(changesOf(column, between, end))
                    || changes.stream().allMatch(LargeAmounts::mayBeRoundedTime);
        });
        return columns;
    }

    /** Returns the sorted differences in the existing rows, together with the values in the new rows. */
    private static List<BigDecimal> changesOf(Column column, List<StoredRow> before, List<StoredRow> after) {
        Map<String, BigDecimal> old = numbersOf(column, before);
        return numbersOf(column, after).entrySet().stream()
                .map(each -> each.getValue().subtract(old.getOrDefault(each.getKey(), BigDecimal.ZERO)))
                .filter(change -> change.signum() != 0)
                .map(BigDecimal::stripTrailingZeros)
                .sorted()
                .toList();
    }

    private static Map<String, BigDecimal> numbersOf(Column column, List<StoredRow> rows) {
        Map<String, BigDecimal> byIdentity = new HashMap<>();
        for (StoredRow row : rows) {
            String value = row.times.getOrDefault(column.name(), row.cells.getOrDefault(column.name(), ""));
            if (row.table.equals(column.table()) && StoredRow.IS_NUMBER.test(value)) {
                byIdentity.merge(row.identity, new BigDecimal(value), BigDecimal::add);
            }
        }
        return byIdentity;
    }

    /** The first or last second of an hour or a day stays the same for both rounds, although it follows the clock. */
    private static boolean mayBeRoundedTime(BigDecimal value) {
        String digits = value.abs().toBigInteger().toString();
        return digits.length() >= DIGITS_OF_SECONDS
                && (Long.parseLong(digits.substring(0, DIGITS_OF_SECONDS)) + 1) % QUARTER_HOUR_SECONDS <= 1;
    }
}
