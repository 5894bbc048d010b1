package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.text.BinaryText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A table in the catalog of a SQL database. It converts the rows of a query for the check of effects. */
public final class SqlTable {
    /** Matches the tables that Flyway and Liquibase document as their own. */
    private static final Pattern MIGRATION_HISTORY =
            Pattern.compile("(?i)(.*\\.)?(flyway_schema_history|databasechangelog(lock|history)?)");

    /**
     * One row of a catalog query, which must return these values in this order.
     *
     * @param source the table as SQL, with the alias {@code t}
     * @param selector the column as SQL
     * @param expression selects the value as text, or as hexadecimal digits if it is binary
     * @param keyPosition the position in the primary key from 1, or 0
     * @param isGenerated whether the database has a default for the column, such as the next value of a sequence
     */
    private record Column(
            String table,
            String source,
            String name,
            String selector,
            String expression,
            boolean isBinary,
            int keyPosition,
            String referencedTable,
            String referencedColumn,
            boolean isGenerated) {
        static Column of(List<@Nullable String> row) {
            List<String> cells =
                    row.stream().map(cell -> Objects.toString(cell, "")).toList();
            return new Column(
                    cells.get(0),
                    cells.get(1),
                    cells.get(2),
                    cells.get(3),
                    cells.get(4),
                    cells.get(5).equals("1"),
                    Integer.parseInt(cells.get(6)),
                    cells.get(7),
                    cells.get(8),
                    cells.get(9).equals("1"));
        }
    }

    private final String prefix;
    private final List<Table.ForeignKey> foreignKeys = new ArrayList<>();
    private final List<Column> columns = new ArrayList<>();
    private final Map<String, String> references = new LinkedHashMap<>();
    private List<List<@Nullable String>> lastRows = List.of();
    private @Nullable Table last;

    private SqlTable(String prefix) {
        this.prefix = prefix;
    }

    /**
     * Returns the tables in the order of their names, without those of migration tools.
     *
     * @param catalog has a row for each column
     * @param foreignKeys has a row for each column of each foreign key: the table, the key's name, the column, the target table and the target column
     * @param prefix is empty, or else names a further database and precedes the names of its tables
     */
    public static List<SqlTable> of(
            List<List<@Nullable String>> catalog, List<List<@Nullable String>> foreignKeys, String prefix) {
        Map<String, SqlTable> tables = new TreeMap<>();
        catalog.stream()
                .map(Column::of)
                .forEach(column -> tables.computeIfAbsent(column.table, name -> new SqlTable(prefix))
                        .columns
                        .add(column));
        tables.keySet().removeIf(MIGRATION_HISTORY.asMatchPredicate());
        for (SqlTable table : tables.values()) {
            for (Column column : table.columns) {
                SqlTable target = tables.get(column.referencedTable);
                if (target != null && target.keyNames().equals(List.of(column.referencedColumn))) {
                    table.references.put(column.name, prefix + column.referencedTable);
                }
            }
        }
        Map<List<@Nullable String>, List<List<@Nullable String>>> byName = new LinkedHashMap<>();
        foreignKeys.forEach(row -> byName.computeIfAbsent(row.subList(0, 2), any -> new ArrayList<>())
                .add(row));
        for (List<List<@Nullable String>> rows : byName.values()) {
            SqlTable table = tables.get(textsAt(0, rows).get(0));
            SqlTable target = tables.get(textsAt(3, rows).get(0));
            if (table != null && target != null) {
                table.addForeignKey(textsAt(2, rows), target, textsAt(4, rows));
            }
        }
        return List.copyOf(tables.values());
    }

    private static List<String> textsAt(int index, List<List<@Nullable String>> rows) {
        return rows.stream().map(row -> String.valueOf(row.get(index))).toList();
    }

    private void addForeignKey(List<String> names, SqlTable target, List<String> targets) {
        var key = new Table.ForeignKey(names, target.name(), targets);
        boolean isReference = names.size() == 1
                && target.name().equals(references.get(names.get(0)))
                && targets.equals(target.keyNames());
        if (!isReference && !foreignKeys.contains(key)) { // each partition repeats the keys of its table
            foreignKeys.add(key);
        }
    }

    private String name() {
        return prefix + columns.get(0).table;
    }

    private List<Column> key() {
        return columns.stream()
                .filter(column -> column.keyPosition > 0)
                .sorted(Comparator.comparingInt(Column::keyPosition))
                .toList();
    }

    private List<String> keyNames() {
        return key().stream().map(Column::name).toList();
    }

    /** Returns the select list for {@link #withRows}. */
    public String expressions() {
        return columns.stream().map(Column::expression).collect(Collectors.joining(", "));
    }

    /** Returns the rest of the query. A table without a primary key is read in the order of its storage. */
    public String from() {
        String order = key().stream().map(Column::selector).collect(Collectors.joining(", "));
        return " from " + columns.get(0).source + (order.isEmpty() ? "" : " order by " + order);
    }

    /** Returns the table with the given rows. The result is the same object as long as the rows do not change. */
    public Table withRows(List<List<@Nullable String>> rows) {
        if (last != null && rows.equals(lastRows)) {
            return last;
        }
        Table table = Table.of(name(), rows.stream().map(this::cells).toList())
                .withForeignKeys(foreignKeys)
                .withSerialKey(key().stream().anyMatch(Column::isGenerated))
                .withOrigin(prefix.isEmpty() ? Table.Origin.USUAL : Table.Origin.FURTHER_DATABASE);
        List<String> key = keyNames();
        if (!key.isEmpty()) {
            table = table.withKey(key.get(0), key.stream().skip(1).toArray(String[]::new));
        }
        for (Map.Entry<String, String> reference : references.entrySet()) {
            table = table.withReference(reference.getKey(), reference.getValue());
        }
        lastRows = rows;
        last = table;
        return table;
    }

    private Map<String, String> cells(List<@Nullable String> row) {
        Map<String, String> cells = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            String value = row.get(i);
            Column column = columns.get(i);
            if (value != null) {
                cells.put(
                        column.name,
                        column.isBinary ? BinaryText.ofExpanded(HexFormat.of().parseHex(value)) : value);
            }
        }
        return cells;
    }
}
