package dev.ariadne.sim.effects.compare;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Circumstances.Event;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.observe.RowChange;
import dev.ariadne.sim.text.SqlTables;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the parts of a difference that a correct service can leave too. If nothing remains, the difference counts as not compared, and the summary
 * lists it with the reasons. Otherwise the whole difference is wrong data.
 */
final class HarmlessDifferences {
    private final TableRoles roles;
    private final Circumstances circumstances;
    private final Counts expected;
    private final Counts actual;
    private final List<String> reasons = new ArrayList<>();

    /** The extra rows count positively, and the missing rows negatively. */
    private Counts remaining;

    /** Both arguments are masked changes: those of a serial order, and those of the experiment. */
    HarmlessDifferences(TableRoles roles, Circumstances circumstances, Counts expected, Counts actual) {
        this.roles = roles;
        this.circumstances = circumstances;
        this.expected = expected;
        this.actual = actual;
        remaining = actual.minus(expected);
    }

    /** Returns the reasons, or nothing if a part of the difference has none. */
    Optional<List<String>> explain() {
        removeRecordsOfAttempts();
        removeCounters();
        removeNewKeys();
        removeBackgroundWork();
        return remaining.isEmpty() ? Optional.of(reasons) : Optional.empty();
    }

    private void removeRecordsOfAttempts() {
        Event event = circumstances.event();
        removeTables(
                "only an error handler writes the extra rows",
                table -> event.hasFailure() && !roles.changed.contains(table) && hasOnlyExtraRows(table));
        removeTables("an error handler has recorded the failed attempt", this::isRecordOfHandler);
        removeTables(
                "a log may record each attempt",
                table -> isLog(table) && (hasOnlyExtraRows(table) || (event.hasFailure() && surplusOf(table) >= 0)));
        removeTables(
                "the service has ignored the failure, and a log may have gaps",
                table -> event == Event.IGNORED_FAILURE && isLog(table) && hasOnlyMissingRows(table));
    }

    /**
     * A new entity without amounts resembles an entry of a log. After a fault, the first write of a request is usually such an entity. So is the extra
     * row of two rivals or copies, unless a repetition adds it too. The service otherwise intends to add that row only once, regardless of its response.
     * If the request uses up an amount, even a record of each attempt shows a second grant.
     */
    private boolean isLog(String table) {
        return roles.logs.contains(table)
                && circumstances.event() != Event.RACE_OF_RIVALS
                && !(circumstances.event() == Event.RACE_OF_COPIES
                        && (!roles.isRepeatedIn(table) || roles.usesUpAmount()))
                && (roles.attemptLogs.contains(table)
                        || !circumstances.event().hasFault()
                        || !circumstances.usual().isWrittenFirst(table));
    }

    /** Returns the number of extra rows minus that of missing rows. */
    private long surplusOf(String table) {
        Counts own = remaining.filter(row -> row.table().equals(table));
        return own.copies().count() - own.times(-1).copies().count();
    }

    /** A handler may mark the rows of a failed attempt, which then remain with their children. A changed amount is never just a mark. */
    private boolean isRecordOfHandler(String table) {
        Predicate<String> isWritten =
                name -> circumstances.handlerWrites().stream().anyMatch(sql -> SqlTables.writes(sql, name));
        if (hasOnlyExtraRows(table)) {
            return isWritten.test(table)
                    || roles.tableOf(table).foreignKeys().stream()
                            .anyMatch(key -> isWritten.test(key.table())
                                    && remaining.tables().contains(key.table())
                                    && hasOnlyExtraRows(key.table()));
        }
        return isWritten.test(table)
                && changesOf(table).stream()
                        .allMatch(change -> !change.column().isEmpty() && !StoredRow.IS_NUMBER.test(change.after()));
    }

    /** A lost increment makes a counter too low, so a higher value cannot hide one. */
    private void removeCounters() {
        removeColumns(
                "a version may count each attempt",
                roles.versions,
                column -> roles.guardedVersions.contains(column) || isOnlyHigher(column));
        removeColumns("generated numbers may have gaps", roles.allocators, this::isOnlyHigher);
    }

    /**
     * Klaw derives its keys from the restored rows, so they do not vary between equal runs as other generated keys do. Each column must keep its
     * number of distinct values, or else a key has become a duplicate.
     */
    private void removeNewKeys() {
        Set<Column> numbered = remaining
                .rows()
                .flatMap(row -> row.cells().keySet().stream().map(name -> new Column(row.table(), name)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        removeColumns("only the keys of new rows differ", numbered, column -> {
            Set<String> wanted = TableRoles.valuesOf(expected, column);
            Set<String> found = TableRoles.valuesOf(actual, column);
            boolean hasOnlyNewKeys = Stream.of(remaining, remaining.times(-1))
                    .flatMap(rows -> TableRoles.valuesOf(rows, column).stream())
                    .allMatch(value -> isNewKey(column, value));
            return wanted.size() == found.size() && (hasOnlyNewKeys || roles.allocated.contains(column));
        });
    }

    /** Returns whether a number is part of a primary key that did not exist at the start, or refers to such a key. */
    private boolean isNewKey(Column column, String value) {
        Table table = roles.tableOf(column.table());
        for (Table.ForeignKey key : table.foreignKeys()) {
            int index = key.columns().indexOf(column.name());
            if (index >= 0) {
                return roles.changed.contains(key.table())
                        && isNewNumber(roles.tableOf(key.table()), key.targets().get(index), value);
            }
        }
        return table.key().contains(column.name()) && isNewNumber(table, column.name(), value);
    }

    private static boolean isNewNumber(Table table, String column, String value) {
        return StoredRow.IS_NUMBER.test(value) && table.rows().stream().noneMatch(row -> value.equals(row.get(column)));
    }

    private void removeBackgroundWork() {
        Circumstances.Statements usual = circumstances.usual();
        Event event = circumstances.event();
        removeTables(
                "the background work has recorded a further attempt",
                table -> usual.isQueue(table) && changesOf(table).stream().allMatch(this::isTraceOfRetry));
        removeTables(
                "the background work has had its effect, and only its completion is not recorded",
                table -> event == Event.FAILURE_AFTER_WORK && usual.isQueue(table));
        // A serial order completes the work of a request before the next one begins, but no client can rely on that.
        removeTables(
                "the background work may find that its data has been deleted",
                table -> event == Event.RACE_WITH_DELETION
                        && (usual.isQueue(table)
                                ? surplusOf(table) == 0
                                : usual.isResultOfWork(table) && hasOnlyMissingRows(table)));
        removeTables(
                "the background work may describe a later state",
                table -> !event.hasFault() && usual.isOutputOfWork(table) && surplusOf(table) == 0);
        // If the service has stored the work, the row of its queue remains in the difference.
        removeTables(
                "the client has seen the failure, and the service does not store the background work of a request",
                table -> event == Event.RETRY_WITH_WORK && usual.isResultOfWork(table) && !hasOnlyExtraRows(table));
    }

    /** A retry fills a column that is usually empty, or raises a number that usually counts the few statements of one attempt. */
    private boolean isTraceOfRetry(RowChange change) {
        Long usual = Longs.tryParse(change.before());
        return !change.column().isEmpty()
                && (change.before().equals("null")
                        || (usual != null
                                && usual >= 0
                                && usual <= circumstances.usual().background().size()
                                && isHigher(change)));
    }

    private boolean hasOnlyExtraRows(String table) {
        return !remaining.times(-1).positive().tables().contains(table);
    }

    private boolean hasOnlyMissingRows(String table) {
        return !remaining.positive().tables().contains(table);
    }

    private boolean isOnlyHigher(Column column) {
        return changesOf(column.table()).stream()
                .filter(change -> change.column().equals(column.name()))
                .allMatch(HarmlessDifferences::isHigher);
    }

    private static boolean isHigher(RowChange change) {
        Long before = Longs.tryParse(change.before());
        Long after = Longs.tryParse(change.after());
        return before != null && after != null && after > before;
    }

    private List<RowChange> changesOf(String table) {
        Counts own = remaining.filter(row -> row.table().equals(table));
        return new RowDiff(own.times(-1).positive(), own.positive()).changes();
    }

    private void removeTables(String reason, Predicate<String> isHarmless) {
        Set<String> tables = remaining.tables().stream().filter(isHarmless).collect(Collectors.toSet());
        keep(remaining.filter(row -> !tables.contains(row.table())), reason);
    }

    private void removeColumns(String reason, Set<Column> candidates, Predicate<Column> isHarmless) {
        Set<Column> columns = candidates.stream().filter(isHarmless).collect(Collectors.toSet());
        keep(remaining.map((Row row) -> TableRoles.without(columns, row)), reason);
    }

    private void keep(Counts rest, String reason) {
        if (rest.entries().size() < remaining.entries().size()) {
            reasons.add(reason);
        }
        remaining = rest;
    }
}
