package dev.ariadne.requests;

import dev.ariadne.sim.effects.Table.ForeignKey;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a table.
 *
 * @param name the name for reports
 * @param sql the quoted name for statements
 * @param columns excludes the columns that the database computes
 * @param key the columns of the primary key, or none
 */
record TableSchema(String name, String sql, List<Column> columns, List<Column> key, List<ForeignKey> foreignKeys) {
    private static final Pattern SYSTEM_SCHEMA = Pattern.compile("(?i)information_schema|pg_.*");

    record Column(String name, String sql, int jdbcType, String typeName) {}

    /** @param prefix distinguishes the names of this database's tables from those of the service's other databases */
    static List<TableSchema> allOf(Connection connection, String prefix) throws SQLException {
        Reader reader = new Reader(connection, connection.getMetaData(), prefix);
        List<TableSchema> tables = new ArrayList<>();
        try (ResultSet found =
                reader.database.getTables(connection.getCatalog(), null, "%", new String[] {"TABLE", "BASE TABLE"})) {
            while (found.next()) {
                String schema = found.getString("TABLE_SCHEM");
                String name = found.getString("TABLE_NAME");
                if (schema == null || !SYSTEM_SCHEMA.matcher(schema).matches()) {
                    tables.add(reader.read(schema, name));
                }
            }
        }
        return tables;
    }

    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private record Reader(Connection connection, DatabaseMetaData database, String prefix) {
        TableSchema read(@Nullable String schema, String table) throws SQLException {
            Map<String, Column> columns = new LinkedHashMap<>();
            try (ResultSet found = database.getColumns(connection.getCatalog(), schema, table, "%")) {
                while (found.next()) {
                    String name = found.getString("COLUMN_NAME");
                    // The names are patterns, in which an underscore matches any character.
                    if (found.getString("TABLE_NAME").equals(table) && !isComputed(found)) {
                        columns.put(
                                name,
                                new Column(
                                        lowerCase(name),
                                        quoted(name),
                                        found.getInt("DATA_TYPE"),
                                        found.getString("TYPE_NAME")));
                    }
                }
            }
            List<@Nullable Column> key = new ArrayList<>();
            try (ResultSet found = database.getPrimaryKeys(connection.getCatalog(), schema, table)) {
                while (found.next()) {
                    key.add(columns.get(found.getString("COLUMN_NAME")));
                }
            }
            return new TableSchema(
                    nameOf(schema, table),
                    (schema == null ? "" : quoted(schema) + ".") + quoted(table),
                    List.copyOf(columns.values()),
                    key.contains(null)
                            ? List.of()
                            : key.stream().map(Objects::requireNonNull).toList(),
                    foreignKeysOf(schema, table));
        }

        /** MySQL's driver also calls a column generated if it only has a default such as the current time. */
        private static boolean isComputed(ResultSet column) throws SQLException {
            return "YES".equals(column.getString("IS_GENERATEDCOLUMN"))
                    && (column.getString("TABLE_SCHEM") != null || column.getString("COLUMN_DEF") == null);
        }

        private List<ForeignKey> foreignKeysOf(@Nullable String schema, String table) throws SQLException {
            Map<String, ForeignKey> keys = new LinkedHashMap<>();
            try (ResultSet found = database.getImportedKeys(connection.getCatalog(), schema, table)) {
                while (found.next()) {
                    String parent = nameOf(found.getString("PKTABLE_SCHEM"), found.getString("PKTABLE_NAME"));
                    ForeignKey key = keys.computeIfAbsent(
                            found.getString("FK_NAME"),
                            any -> new ForeignKey(new ArrayList<>(), parent, new ArrayList<>()));
                    key.columns().add(lowerCase(found.getString("FKCOLUMN_NAME")));
                    key.targets().add(lowerCase(found.getString("PKCOLUMN_NAME")));
                }
            }
            return List.copyOf(keys.values());
        }

        private String nameOf(@Nullable String schema, String table) {
            return prefix
                    + lowerCase(schema == null || schema.equalsIgnoreCase("public") ? table : schema + "." + table);
        }

        private String quoted(String name) throws SQLException {
            String quote = database.getIdentifierQuoteString();
            return quote + name.replace(quote, quote + quote) + quote;
        }
    }
}
