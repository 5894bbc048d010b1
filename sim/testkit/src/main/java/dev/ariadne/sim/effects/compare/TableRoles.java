package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.text.SqlTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes version columns, key allocators and logs by their changes and statements in serial orders, and never by their names. */
final class TableRoles {
    /** The columns that count the changes of their rows. */
    final Set<Column> versions = new LinkedHashSet<>();

    /** The versions that an update also has in its condition, so that no race can lose an increment. */
    final Set<Column> guardedVersions = new LinkedHashSet<>();

    /** The counters from which new rows get their numbers. */
    final Set<Column> allocators = new LinkedHashSet<>();

    /** The columns that receive those numbers. */
    final Set<Column> allocated = new LinkedHashSet<>();

    /** The tables that only record the other changes or the attempts. */
    final Set<String> logs = new LinkedHashSet<>();

    /** The logs that also record a repetition which changes nothing else. */
    final Set<String> attemptLogs = new LinkedHashSet<>();

    /** The tables that some serial order changes. */
    final Set<String> changed = new LinkedHashSet<>();

    private final Map<String, Table> start;
    private final List<Counts> samples;
    private final Counts repetition;
    private final UnaryOperator<Row> mask;
    private final List<String> statements;

    private record Update(Row before, Row after) {}

    /**
     * @param samples the unmasked changes of the serial orders
     * @param repetition the masked changes that a request makes when it is sent a second time
     */
    TableRoles(
            List<Table> start,
            List<Counts> samples,
            Counts repetition,
            UnaryOperator<Row> mask,
            List<String> statements) {
        this.start = Maps.uniqueIndex(start, Table::name);
        this.samples = samples;
        this.repetition = repetition;
        this.mask = mask;
        this.statements = statements;
        samples.forEach(sample -> changed.addAll(sample.tables()));
        for (Column column :
                samples.stream().flatMap(TableRoles::columnsOf).distinct().toList()) {
            findVersion(column);
            findAllocator(column);
        }
        findLogs();
    }

    Table tableOf(String name) {
        return Objects.requireNonNull(start.get(name));
    }

    /** Returns whether a request changes a table again when it is sent a second time. */
    boolean isRepeatedIn(String table) {
        return repetition.tables().contains(table);
    }

    /**
     * Returns whether a request changes an amount, and its repetition changes nothing but logs of attempts. A request that only sets a number is like
     * that too, so a row does not count if a history receives its copy.
     */
    boolean usesUpAmount() {
        return attemptLogs.containsAll(repetition.tables())
                && samples.stream()
                        .map(sample -> sample.map(mask))
                        .anyMatch(sample -> changed.stream()
                                .flatMap(table -> updatesIn(sample, table).stream())
                                .filter(this::changesAmount)
                                .anyMatch(update -> sample.rows().noneMatch(row -> isCopyOf(row, update.after))));
    }

    private boolean changesAmount(Update update) {
        String table = update.after.table();
        return update.before.differences(update.after).stream()
                .anyMatch(name -> !versions.contains(new Column(table, name))
                        && !isReference(tableOf(table), name)
                        && StoredRow.IS_NUMBER.test(update.before.wholeValueOf(name))
                        && StoredRow.IS_NUMBER.test(update.after.wholeValueOf(name)));
    }

    private static Stream<Column> columnsOf(Counts rows) {
        return rows.rows().flatMap(row -> row.cells().keySet().stream().map(name -> new Column(row.table(), name)));
    }

    private static Stream<Row> rowsOf(Counts changes, String table) {
        return changes.copies().filter(row -> row.table().equals(table));
    }

    private List<Update> updatesIn(Counts sample, String table) {
        List<String> key = tableOf(table).key();
        List<Update> updates = new ArrayList<>();
        for (Row before : rowsOf(sample.times(-1), table).toList()) {
            rowsOf(sample, table)
                    .filter(after -> Collections.disjoint(before.differences(after), key))
                    .findFirst()
                    .ifPresent(after -> updates.add(new Update(before, after)));
        }
        return updates;
    }

    /** A version rises with each update of its row, and by one if the row is updated once. A counter that is a request's only change is not a version. */
    private void findVersion(Column column) {
        Pattern guard = Pattern.compile("(?is).*\\swhere\\s.*\\b" + Pattern.quote(column.name()) + "\\W?\\s*=.*");
        boolean isGuarded = statements.stream()
                .anyMatch(sql -> SqlTables.writes(sql, column.table())
                        && guard.matcher(sql).matches());
        boolean accompaniesChange = false;
        for (Counts sample : samples) {
            for (Update update : updatesIn(sample, column.table())) {
                Long before = Longs.tryParse(update.before.wholeValueOf(column.name()));
                Long after = Longs.tryParse(update.after.wholeValueOf(column.name()));
                if (before == null || after == null || after <= before) {
                    return;
                }
                Set<String> differences = mask.apply(update.before).differences(mask.apply(update.after));
                accompaniesChange |= after == before + 1
                        && (differences.size() > 1
                                || (isGuarded && sample.tables().size() > 1));
            }
        }
        if (accompaniesChange) {
            versions.add(column);
            if (isGuarded) {
                guardedVersions.add(column);
            }
        }
    }

    private void findAllocator(Column counter) {
        List<Counts> active = samples.stream()
                .map(sample -> sample.map(mask))
                .filter(sample ->
                        rowsOf(sample.times(-1), counter.table()).findAny().isPresent())
                .toList();
        if (active.isEmpty()) {
            return;
        }
        for (Column target : columnsOf(active.get(0).positive()).distinct().toList()) {
            if (!target.table().equals(counter.table()) && allocates(counter, target, active)) {
                allocators.add(counter);
                allocated.add(target);
            }
        }
    }

    /** An allocator stores the last or the next number, and rises by one for each new row. A single value can match by chance, unless it is a key. */
    private boolean allocates(Column counter, Column target, List<Counts> active) {
        Set<Long> bases = new HashSet<>();
        Set<Long> lastNumbers = new HashSet<>();
        for (Counts sample : active) {
            List<Long> numbers = numbersOf(sample, target);
            if (numbers.isEmpty()
                    || rowsOf(sample.times(-1), target.table()).findAny().isPresent()) {
                return false;
            }
            long last = Collections.max(numbers);
            if (numbersOf(sample, counter).stream().noneMatch(value -> Math.abs(value - last) <= 1)) {
                return false;
            }
            bases.add(last - numbers.size());
            lastNumbers.add(last);
        }
        Table table = tableOf(target.table());
        return bases.size() == 1
                && !isReference(table, target.name())
                && (lastNumbers.size() > 1 || table.key().equals(List.of(target.name())));
    }

    private static List<Long> numbersOf(Counts changes, Column column) {
        return rowsOf(changes, column.table())
                .flatMap(row -> Stream.ofNullable(Longs.tryParse(row.wholeValueOf(column.name()))))
                .toList();
    }

    private static boolean isReference(Table table, String column) {
        return table.foreignKeys().stream().anyMatch(key -> key.columns().contains(column));
    }

    /**
     * A log accompanies other changes, only grows, and is the parent of no other data. A ledger is like that too, so a log must also record a
     * repetition that changes nothing else, or else be unread and have no amounts of its own.
     */
    private void findLogs() {
        Set<String> growing = changed.stream()
                .filter(table -> samples.stream()
                        .allMatch(sample ->
                                rowsOf(sample.times(-1), table).findAny().isEmpty()))
                .filter(table -> statements.stream()
                        .noneMatch(sql -> SqlTables.writes(sql, table) && !SqlTables.insertsInto(sql, table)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (growing.containsAll(repetition.tables()) && !repetition.tables().containsAll(changed)) {
            attemptLogs.addAll(repetition.tables());
        }
        logs.addAll(attemptLogs);
        growing.stream().filter(table -> isUnread(table) && !hasAmounts(table)).forEach(logs::add);
        Set<String> data = Set.copyOf(Sets.difference(changed, logs));
        logs.removeIf(log -> data.isEmpty() || data.stream().anyMatch(table -> refersTo(table, log)));
    }

    private boolean isUnread(String table) {
        return statements.stream()
                .allMatch(sql -> !SqlTables.mentions(sql, table) || SqlTables.insertsInto(sql, table));
    }

    /** Returns whether a new row has a number that is neither zero nor a key, unless that row contains a whole copy of another changed row. */
    private boolean hasAmounts(String name) {
        Table table = tableOf(name);
        for (Counts sample : samples) {
            Counts masked = sample.map(mask).positive();
            for (Row row : rowsOf(masked, name).toList()) {
                boolean hasAmount = row.cells().entrySet().stream()
                        .anyMatch(cell -> StoredRow.IS_NUMBER.test(cell.getValue())
                                && !cell.getValue().equals("0")
                                && !table.key().contains(cell.getKey())
                                && !isReference(table, cell.getKey())
                                && !isOldKey(cell.getValue()));
                if (hasAmount && masked.rows().noneMatch(other -> isCopyOf(row, other))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isOldKey(String value) {
        return start.values().stream()
                .filter(table -> table.key().size() == 1)
                .anyMatch(table -> table.rows().stream()
                        .anyMatch(row -> value.equals(row.get(table.key().get(0)))));
    }

    private boolean isCopyOf(Row entry, Row original) {
        Map<String, String> cells = without(versions, original).cells();
        return !entry.table().equals(original.table())
                && cells.size() > 1
                && entry.cells().entrySet().containsAll(cells.entrySet());
    }

    /** A schema need not declare a foreign key, so a column also refers to a table if it always has that table's new keys. */
    private boolean refersTo(String child, String parent) {
        if (tableOf(child).foreignKeys().stream().anyMatch(key -> key.table().equals(parent))) {
            return true;
        }
        List<String> key = tableOf(parent).key();
        return key.size() == 1
                && samples.stream()
                        .flatMap(TableRoles::columnsOf)
                        .filter(column -> column.table().equals(child)
                                && !tableOf(child).key().contains(column.name()))
                        .distinct()
                        .anyMatch(column -> samples.stream()
                                .allMatch(sample -> valuesOf(sample, column)
                                        .containsAll(valuesOf(sample, new Column(parent, key.get(0))))));
    }

    static Set<String> valuesOf(Counts changes, Column column) {
        return rowsOf(changes, column.table())
                .map(row -> row.wholeValueOf(column.name()))
                .collect(Collectors.toSet());
    }

    static Row without(Set<Column> columns, Row row) {
        return row.withCells(name -> !columns.contains(new Column(row.table(), name)));
    }
}
