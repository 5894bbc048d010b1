package dev.ariadne.requests;

import dev.ariadne.sim.effects.Table.ForeignKey;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a table.
 *
 * @param name the name for reports
 * @param sql the quoted name for insertions
 * @param ownRows the text after {@code FROM} that excludes the rows of inheriting tables
 * @param columns excludes the columns that the database computes
 * @param key the columns of the primary key, or none
 */
record TableSchema(
        String name, String sql, String ownRows, List<Column> columns, List<Column> key, List<ForeignKey> foreignKeys) {
    private static final Pattern SYSTEM_SCHEMA = Pattern.compile("(?i)information_schema|pg_.*");
    private static final String PARTITIONED = "PARTITIONED TABLE";

    /**
     * Lists PostgreSQL's tables that are partitioned by a hash, and all their partitions. A generated key selects another partition in each replay,
     * so such a table is read as a whole. Each partition of a range or a list counts as a table.
     */
    private static final String HASHED = """
            with recursive hashed as (
                select partrelid as id, partrelid as root from pg_partitioned_table where partstrat = 'h'
                union select inhrelid, root from pg_inherits join hashed on inhparent = id)
            select n.nspname, c.relname, id <> root, rn.nspname || '.' || r.relname
            from hashed join pg_class c on c.oid = id join pg_namespace n on n.oid = c.relnamespace
            join pg_class r on r.oid = root join pg_namespace rn on rn.oid = r.relnamespace order by 1, 2""";

    record Column(String name, String sql, int jdbcType, String typeName) {}

    /**
     * @param catalogs the connection's own catalog, followed by any further databases of a MySQL server
     * @param prefix distinguishes the names of this database's tables from those of the service's other databases
     */
    static List<TableSchema> allOf(Connection connection, Dialect dialect, List<String> catalogs, String prefix)
            throws SQLException {
        Reader reader = new Reader(connection, dialect, prefix);
        List<TableSchema> tables = new ArrayList<>();
        for (String catalog : catalogs) {
            tables.addAll(reader.tablesOf(catalog));
        }
        return tables;
    }

    private static String nameOf(@Nullable String schema, String table) {
        return lowerCase(schema == null || schema.equalsIgnoreCase("public") ? table : schema + "." + table);
    }

    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** A table as the driver names it. MySQL has no schemas. */
    private record Location(String catalog, @Nullable String schema, String table) {
        String qualified() {
            return schema + "." + table;
        }
    }

    private static final class Reader {
        private final DatabaseMetaData database;
        private final Dialect dialect;
        private final String ownCatalog;
        private final String prefix;
        private final Set<String> hashedTables = new HashSet<>();
        private final Set<String> hashPartitions = new HashSet<>();

        Reader(Connection connection, Dialect dialect, String prefix) throws SQLException {
            database = connection.getMetaData();
            ownCatalog = String.valueOf(connection.getCatalog());
            this.dialect = dialect;
            this.prefix = prefix;
            if (dialect == Dialect.POSTGRES) {
                try (Statement statement = connection.createStatement();
                        ResultSet found = statement.executeQuery(HASHED)) {
                    while (found.next()) {
                        hashedTables.add(found.getString(4));
                        if (found.getBoolean(3)) {
                            Location at = new Location(ownCatalog, found.getString(1), found.getString(2));
                            hashPartitions.add(at.qualified());
                        }
                    }
                }
            }
        }

        List<TableSchema> tablesOf(String catalog) throws SQLException {
            List<TableSchema> tables = new ArrayList<>();
            try (ResultSet found =
                    database.getTables(catalog, null, "%", new String[] {"TABLE", "BASE TABLE", PARTITIONED})) {
                while (found.next()) {
                    Location at = new Location(catalog, found.getString("TABLE_SCHEM"), found.getString("TABLE_NAME"));
                    boolean isPartitioned = found.getString("TABLE_TYPE").equals(PARTITIONED);
                    if ((at.schema == null || !SYSTEM_SCHEMA.matcher(at.schema).matches())
                            && !hashPartitions.contains(at.qualified())
                            && (!isPartitioned || hashedTables.contains(at.qualified()))) {
                        tables.add(read(at));
                    }
                }
            }
            return tables;
        }

        private TableSchema read(Location at) throws SQLException {
            Map<String, Column> columns = new LinkedHashMap<>();
            try (ResultSet found = database.getColumns(at.catalog, at.schema, at.table, "%")) {
                while (found.next()) {
                    String name = found.getString("COLUMN_NAME");
                    // The names are patterns, in which an underscore matches any character.
                    if (found.getString("TABLE_NAME").equals(at.table)
                            && Objects.equals(found.getString("TABLE_SCHEM"), at.schema)
                            && !isComputed(found)) {
                        columns.put(
                                name,
                                new Column(
                                        lowerCase(name),
                                        dialect.quoted(name),
                                        found.getInt("DATA_TYPE"),
                                        found.getString("TYPE_NAME")));
                    }
                }
            }
            List<@Nullable Column> key = new ArrayList<>();
            try (ResultSet found = database.getPrimaryKeys(at.catalog, at.schema, at.table)) {
                while (found.next()) {
                    key.add(columns.get(found.getString("COLUMN_NAME")));
                }
            }
            String sql =
                    dialect.quoted(Objects.requireNonNullElse(at.schema, at.catalog)) + "." + dialect.quoted(at.table);
            return new TableSchema(
                    reportedName(at),
                    sql,
                    dialect == Dialect.POSTGRES && !hashedTables.contains(at.qualified()) ? "ONLY " + sql : sql,
                    List.copyOf(columns.values()),
                    key.contains(null)
                            ? List.of()
                            : key.stream().map(Objects::requireNonNull).toList(),
                    foreignKeysOf(at));
        }

        /** MySQL's driver also calls a column generated if it only has a default such as the current time. */
        private static boolean isComputed(ResultSet column) throws SQLException {
            return "YES".equals(column.getString("IS_GENERATEDCOLUMN"))
                    && (column.getString("TABLE_SCHEM") != null || column.getString("COLUMN_DEF") == null);
        }

        private List<ForeignKey> foreignKeysOf(Location at) throws SQLException {
            Map<String, ForeignKey> keys = new LinkedHashMap<>();
            try (ResultSet found = database.getImportedKeys(at.catalog, at.schema, at.table)) {
                while (found.next()) {
                    Location parent = new Location(
                            Objects.requireNonNullElse(found.getString("PKTABLE_CAT"), at.catalog),
                            found.getString("PKTABLE_SCHEM"),
                            found.getString("PKTABLE_NAME"));
                    if (!hashPartitions.contains(parent.qualified())) {
                        ForeignKey key = keys.computeIfAbsent(
                                found.getString("FK_NAME"),
                                any -> new ForeignKey(new ArrayList<>(), reportedName(parent), new ArrayList<>()));
                        key.columns().add(lowerCase(found.getString("FKCOLUMN_NAME")));
                        key.targets().add(lowerCase(found.getString("PKCOLUMN_NAME")));
                    }
                }
            }
            return List.copyOf(keys.values());
        }

        private String reportedName(Location at) {
            return prefix
                    + nameOf(at.schema == null && !at.catalog.equals(ownCatalog) ? at.catalog : at.schema, at.table);
        }
    }
}
