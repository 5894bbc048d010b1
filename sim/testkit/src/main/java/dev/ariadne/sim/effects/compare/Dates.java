package dev.ariadne.sim.effects.compare;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares times by whole days. All runs begin at the same date, so equal operations near the start of their runs store equal dates. */
final class Dates {
    /** A later operation may already see another date in the service's time zone. */
    private static final Duration AGE_MAX = Duration.ofHours(1);

    /** Times that are this far apart differ by a day, even if their operations were hours apart. */
    private static final Duration DIFFERENCE_MIN = Duration.ofHours(16);

    private static final Pattern ISO = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d))?");

    /** Matches seconds since 1970, optionally followed by the digits of a smaller unit. */
    private static final Pattern EPOCH = Pattern.compile("(\\d{10})(?:\\d{3})*+(?:\\.\\d+)?");

    /** The columns whose dates differ between equal operations. */
    final Set<Column> irregular = new HashSet<>();

    /** The columns whose dates differ between the orders. */
    private final Set<Column> moving = new HashSet<>();

    /** A time that is days away from the expected one. */
    record Shift(Column column, Instant expected, Instant actual) {
        Counts asRow(Instant time) {
            return column.asRow(LocalDate.ofInstant(time, ZoneOffset.UTC).toString());
        }
    }

    Dates(List<Trial> trials) {
        for (TrialGroup group : Trial.byOrder(trials, any -> true)) {
            group.trials()
                    .forEach(trial ->
                            shifts(group.first().rows, trial.rows).forEach(each -> irregular.add(each.column)));
        }
        for (int i = 1; i < trials.size(); i++) {
            shifts(trials.get(i - 1).rows, trials.get(i).rows).forEach(each -> moving.add(each.column));
        }
    }

    /** Returns whether the date in a column depends only on the requests, as the end of a subscription does. */
    boolean isMovedByRequests(Column column) {
        return moving.contains(column);
    }

    /** Records that the dates in these columns also depend on the earlier operations, as the next free delivery day does. */
    void noteDrift(Set<Column> columns) {
        irregular.addAll(columns);
    }

    /** Returns the times in an operation's rows that differ from those of a trial with the same rows. */
    List<Shift> compare(Operation operation, List<Snapshot.Owned> rows, Trial trial) {
        return maySeeAnotherDay(operation) ? List.of() : shifts(trial.rows, rows);
    }

    /** Returns whether midnight may have passed between the start of the run and a request of the operation. */
    static boolean maySeeAnotherDay(Operation operation) {
        return operation.attempts().stream().anyMatch(each -> each.startNanos > AGE_MAX.toNanos());
    }

    private List<Shift> shifts(List<Snapshot.Owned> expectedRows, List<Snapshot.Owned> actualRows) {
        ListMultimap<Column, Instant> expectedTimes = timesIn(expectedRows);
        ListMultimap<Column, Instant> actualTimes = timesIn(actualRows);
        List<Shift> shifts = new ArrayList<>();
        for (Column column : expectedTimes.keySet()) {
            List<Instant> expected = expectedTimes.get(column).stream().sorted().toList();
            List<Instant> actual = actualTimes.get(column).stream().sorted().toList();
            if (irregular.contains(column) || expected.size() != actual.size()) {
                continue;
            }
            for (int i = 0; i < expected.size(); i++) {
                if (Duration.between(expected.get(i), actual.get(i)).abs().compareTo(DIFFERENCE_MIN) >= 0) {
                    shifts.add(new Shift(column, expected.get(i), actual.get(i)));
                }
            }
        }
        return shifts;
    }

    private static ListMultimap<Column, Instant> timesIn(List<Snapshot.Owned> rows) {
        ListMultimap<Column, Instant> times = LinkedListMultimap.create();
        for (Snapshot.Owned row : rows) {
            if (!row.isClaim()) {
                row.stored()
                        .times
                        .forEach((name, text) ->
                                parse(text).ifPresent(time -> times.put(new Column(row.stored().table, name), time)));
            }
        }
        return times;
    }

    /** Ignores the minutes and the zone, which matter too little. */
    private static Optional<Instant> parse(String text) {
        Matcher epoch = EPOCH.matcher(text);
        Matcher iso = ISO.matcher(text);
        if (epoch.matches()) {
            return Optional.of(Instant.ofEpochSecond(Long.parseLong(epoch.group(1))));
        } else if (!iso.find()) {
            return Optional.empty();
        }
        try {
            int hour = iso.group(2) == null ? 0 : Integer.parseInt(iso.group(2));
            return Optional.of(LocalDate.parse(iso.group(1)).atTime(hour, 0).toInstant(ZoneOffset.UTC));
        } catch (DateTimeException notADate) {
            return Optional.empty();
        }
    }
}
