package dev.ariadne.requests;

import dev.ariadne.requests.Database.Rows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The sequences and the identity columns of a database at one moment. The replays consume their values, which must neither collide with the explicit
 * keys of fixtures nor change the keys that later tests get.
 */
final class KeyCounters {
    /** The replays of one call are assumed to need fewer values of a counter. A higher number moves more counters. */
    private static final long VALUES_NEEDED = 10_000;

    private static final Pattern KEY = Pattern.compile("\\d{1,18}");

    // Each query returns the components of Counter.
    private static final String OF_H2 = """
            select 'ALTER SEQUENCE ' || quote_ident(sequence_schema) || '.' || quote_ident(sequence_name) || ' RESTART WITH ', '', '',
                base_value, "INCREMENT", maximum_value, true
            from information_schema.sequences where base_value is not null
            union all select 'ALTER TABLE ' || quote_ident(table_schema) || '.' || quote_ident(table_name)
                    || ' ALTER COLUMN ' || quote_ident(column_name) || ' RESTART WITH ', '', quote_ident(table_schema) || '.' || quote_ident(table_name),
                identity_base, identity_increment, identity_maximum, true
            from information_schema.columns where identity_base is not null""";

    /** The view has no value for a sequence that is unused since its restart, so the query reads each sequence. */
    private static final String OF_POSTGRES = """
            select format('select setval(%L, ', name), ', false)', '',
                (xpath('/row/next/text()', query_to_xml(
                    format('select last_value + is_called::int * %s as next from %s', increment_by, name), false, true, '')))[1]::text::bigint,
                increment_by, max_value, cache_size = 1
            from (select format('%I.%I', schemaname, sequencename) as name, * from pg_sequences where schemaname !~ '^pg_') sequences
            where has_sequence_privilege(name, 'select') and has_sequence_privilege(name, 'update') order by name""";

    /** MySQL skips explicit keys by itself, so these counters belong to no table. */
    private static final String OF_MYSQL = """
            select concat('ALTER TABLE `', replace(table_schema, '`', '``'), '`.`', replace(table_name, '`', '``'), '` AUTO_INCREMENT = '), '', '-',
                auto_increment, 1, 0, true
            from information_schema.tables where auto_increment is not null and table_schema <> 'mysql' order by 1""";

    /**
     * @param opening the text before the value in the statement that sets the counter
     * @param table the quoted name of the table that uses the values; empty if any table may use them
     * @param isUncached false if a connection may hold further values
     */
    private record Counter(
            String opening, String closing, String table, long next, long increment, long maximum, boolean isUncached) {
        void set(Connection connection, long value) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(opening + value + closing);
            }
        }
    }

    private final Database database;
    private final List<Counter> saved;

    KeyCounters(Database database) throws SQLException {
        this.database = database;
        saved = database.withAutoCommit(this::read);
    }

    private List<Counter> read(Connection connection) throws SQLException {
        List<Counter> all = new ArrayList<>();
        if (database.dialect == Dialect.H2 && connection.getMetaData().getDatabaseMajorVersion() < 2) {
            return all; // its catalog has other columns
        }
        try (Statement statement = connection.createStatement()) {
            if (database.dialect == Dialect.MYSQL) {
                statement.execute("/*!80003 SET SESSION information_schema_stats_expiry = 0 */");
            }
            try (ResultSet found = statement.executeQuery(
                    switch (database.dialect) {
                        case H2 -> OF_H2;
                        case POSTGRES -> OF_POSTGRES;
                        case MYSQL -> OF_MYSQL;
                    })) {
                while (found.next()) {
                    all.add(new Counter(
                            found.getString(1),
                            found.getString(2),
                            found.getString(3),
                            found.getLong(4),
                            found.getLong(5),
                            found.getLong(6),
                            found.getBoolean(7)));
                }
            }
        }
        return all;
    }

    /** Advances each counter past the keys that the replays could reach. */
    void skipKeysOf(List<Rows> rows) throws SQLException {
        NavigableSet<Long> allKeys = keysOf(rows);
        database.withAutoCommit(connection -> {
            for (Counter counter : saved) {
                NavigableSet<Long> keys = counter.table.isEmpty()
                        ? allKeys
                        : keysOf(rows.stream()
                                .filter(each -> each.table().sql().equals(counter.table))
                                .toList());
                long next = counter.next;
                for (long key : keys.tailSet(counter.next)) {
                    if (counter.increment > 0 && key - next < VALUES_NEEDED) {
                        // An object mapper may use all values of the increment below the one that it gets.
                        next = counter.next
                                + Math.floorDiv(key - counter.next + 2 * counter.increment - 1, counter.increment)
                                        * counter.increment;
                    }
                }
                if (next != counter.next && next < counter.maximum) {
                    counter.set(connection, next);
                }
            }
            return saved;
        });
    }

    private static NavigableSet<Long> keysOf(List<Rows> tables) {
        NavigableSet<Long> keys = new TreeSet<>();
        for (Rows rows : tables) {
            for (TableSchema.Column column : rows.table().key()) {
                int index = rows.table().columns().indexOf(column);
                rows.values().stream()
                        .map(row -> String.valueOf(row.get(index)))
                        .filter(KEY.asMatchPredicate())
                        .forEach(key -> keys.add(Long.valueOf(key)));
            }
        }
        return keys;
    }

    /** Resets the counters. A counter with a larger increment stays, because the service may have reserved its values in memory. */
    void rewind() throws SQLException {
        database.withAutoCommit(connection -> {
            List<Counter> current = read(connection);
            for (Counter counter : saved) {
                if (counter.increment == 1 && counter.isUncached && !current.contains(counter)) {
                    counter.set(connection, counter.next);
                }
            }
            return saved;
        });
    }
}
