package dev.ariadne.requests;

import dev.ariadne.requests.TableSchema.Column;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Reads and restores all rows of one database. */
final class Database {
    final Dialect dialect;
    final List<TableSchema> tables;
    final String url;
    private final DataSource source;

    /** Uses a connection, and returns a result. */
    interface Work<T> {
        T perform(Connection connection) throws SQLException;
    }

    Database(DataSource source, String url, Dialect dialect, List<TableSchema> tables) {
        this.source = source;
        this.url = url;
        this.dialect = dialect;
        this.tables = tables;
    }

    /** The rows of a table, in no particular order. Each has a value for each of the table's columns. */
    record Rows(TableSchema table, List<List<@Nullable Object>> values) {
        /** The rows of the {@link KeyTables} always count as the same, so they are neither restored nor compared. */
        boolean isSameAs(Rows other) {
            return KeyTables.contains(table.name()) || values.equals(other.values) || counts().equals(other.counts());
        }

        private Map<List<@Nullable Object>, Long> counts() {
            return values.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        }

        private Collection<List<@Nullable Object>> without(Rows other) {
            Set<List<@Nullable Object>> rest = new LinkedHashSet<>(values);
            rest.removeAll(new HashSet<>(other.values));
            return rest;
        }
    }

    /** A data source can select its database by the state of the calling thread. The rows of one database must never be written to another one. */
    <T> T withAutoCommit(Work<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            if (!ConnectionUsage.urlOf(connection).equals(url)) {
                throw new SQLException("A data source selects another database outside the request.");
            }
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                return work.perform(connection);
            } finally {
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    /** Returns the committed rows in the order of {@link #tables}. */
    List<Rows> read() throws SQLException {
        return withAutoCommit(this::read);
    }

    /** Returns the rows that a connection sees. */
    List<Rows> read(Connection connection) throws SQLException {
        List<Rows> all = new ArrayList<>();
        LargeObjects objects = new LargeObjects(connection, dialect);
        try (Statement statement = connection.createStatement()) {
            for (TableSchema table : tables) {
                all.add(read(statement, table, objects));
            }
        }
        return all;
    }

    private Rows read(Statement statement, TableSchema table, LargeObjects objects) throws SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(
                "SELECT " + join(table.columns(), Column::sql, ", ") + " FROM " + table.ownRows())) {
            while (result.next()) {
                List<@Nullable Object> row = new ArrayList<>();
                for (Column column : table.columns()) {
                    row.add(dialect.read(result, row.size() + 1, column));
                }
                rows.add(row);
            }
        }
        objects.resolve(table.columns(), rows);
        return new Rows(table, rows);
    }

    /** Replaces the rows that differ. Both lists come from {@link #read}. */
    void restore(List<Rows> wanted, List<Rows> current) throws SQLException {
        withAutoCommit(connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(dialect.suspendForeignKeys);
                try {
                    for (int index = 0; index < tables.size(); index++) {
                        if (!wanted.get(index).isSameAs(current.get(index))) {
                            restore(connection, wanted.get(index), current.get(index));
                        }
                    }
                } finally {
                    statement.execute(dialect.resumeForeignKeys);
                }
            }
            return wanted;
        });
    }

    private void restore(Connection connection, Rows wanted, Rows current) throws SQLException {
        TableSchema table = wanted.table;
        for (List<@Nullable Object> row : wanted.without(current)) {
            for (Object value : row) {
                if (value instanceof LargeObjects.Value object) {
                    object.restore(connection);
                }
            }
        }
        String delete = "DELETE FROM " + table.ownRows();
        String insert = "INSERT INTO " + table.sql() + " (" + join(table.columns(), Column::sql, ", ") + ")"
                + dialect.overridingKeys(connection) + " VALUES ("
                + join(table.columns(), dialect::placeholder, ", ") + ")";
        if (table.key().isEmpty()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(delete);
            }
            executeForEach(connection, insert, table, table.columns(), wanted.values);
        } else {
            String byKey = delete + " WHERE " + join(table.key(), column -> column.sql() + " = ?", " AND ");
            executeForEach(connection, byKey, table, table.key(), current.without(wanted));
            executeForEach(connection, insert, table, table.columns(), wanted.without(current));
        }
    }

    private void executeForEach(
            Connection connection,
            String sql,
            TableSchema table,
            List<Column> parameters,
            Collection<List<@Nullable Object>> rows)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (List<@Nullable Object> row : rows) {
                for (int index = 0; index < parameters.size(); index++) {
                    dialect.bind(statement, index + 1, row.get(table.columns().indexOf(parameters.get(index))));
                }
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private static String join(List<Column> columns, Function<Column, String> text, String separator) {
        return columns.stream().map(text).collect(Collectors.joining(separator));
    }
}
