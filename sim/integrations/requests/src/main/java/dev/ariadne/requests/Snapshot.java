package dev.ariadne.requests;

import dev.ariadne.requests.Database.Rows;
import dev.ariadne.sim.effects.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows of all databases of a service at one moment. */
final class Snapshot {
    private final Map<Database, List<Rows>> byDatabase = new LinkedHashMap<>();
    private @Nullable List<Table> tables;

    /** @param transactions the connections whose uncommitted rows count, by the URLs of their databases */
    private Snapshot(List<Database> databases, Map<String, Connection> transactions) throws SQLException {
        for (Database database : databases) {
            Connection transaction = transactions.get(database.url);
            byDatabase.put(database, transaction == null ? database.read() : database.read(transaction));
        }
    }

    /** Reads the rows that the current thread sees. They include those of a transaction that its test will roll back. */
    static Snapshot of(Service service) throws SQLException, NotCheckableException {
        Map<String, Connection> transactions = Map.of();
        if (service.isInTransaction()) {
            try {
                service.flush();
            } catch (RuntimeException e) {
                throw new NotCheckableException(
                        "The pending changes of its test's transaction cannot be flushed: " + e);
            }
            transactions = ConnectionUsage.transactions();
        }
        // On PostgreSQL, a failed query would abort the test's transaction, and a successful one would keep its locks.
        Map<Connection, Savepoint> savepoints = new LinkedHashMap<>();
        try {
            for (Connection transaction : transactions.values()) {
                savepoints.put(transaction, transaction.setSavepoint());
            }
            return new Snapshot(DatabaseFinder.allOf(service.dataSources(), transactions), transactions);
        } finally {
            for (Map.Entry<Connection, Savepoint> each : savepoints.entrySet()) {
                each.getKey().rollback(each.getValue());
            }
        }
    }

    /** Reads the committed rows of the same databases. */
    Snapshot readAgain() throws SQLException {
        return new Snapshot(List.copyOf(byDatabase.keySet()), Map.of());
    }

    boolean covers(String url) {
        return byDatabase.keySet().stream().anyMatch(database -> database.url.equals(url));
    }

    /** Keeps the generated keys of the replays clear of this snapshot's keys, and returns the previous state of the counters. */
    List<KeyCounters> advanceCounters() throws SQLException {
        List<KeyCounters> all = new ArrayList<>();
        for (Map.Entry<Database, List<Rows>> entry : byDatabase.entrySet()) {
            KeyCounters counters = new KeyCounters(entry.getKey());
            counters.skipKeysOf(entry.getValue());
            all.add(counters);
        }
        return all;
    }

    /** Makes the databases contain the rows of this snapshot. */
    void restore() throws SQLException {
        for (Map.Entry<Database, List<Rows>> entry : byDatabase.entrySet()) {
            entry.getKey().restore(entry.getValue(), entry.getKey().read());
        }
    }

    /** Like {@link #restore}, but also checks the result. A trigger, for example, can change a restored row. */
    void restoreExactly() throws SQLException, NotCheckableException {
        restore();
        List<Rows> actual = readAgain().rows();
        List<Rows> wanted = rows();
        for (int index = 0; index < wanted.size(); index++) {
            if (!wanted.get(index).isSameAs(actual.get(index))) {
                throw new NotCheckableException(
                        "The rows of " + wanted.get(index).table().name() + " cannot be restored exactly.");
            }
        }
    }

    boolean isOnH2() {
        return byDatabase.keySet().stream().anyMatch(database -> database.dialect == Dialect.H2);
    }

    private List<Rows> rows() {
        return byDatabase.values().stream().flatMap(List::stream).toList();
    }

    List<Table> tables() {
        if (tables == null) {
            tables = rows().stream().map(Snapshot::asTable).toList();
        }
        return tables;
    }

    /** Like {@link #tables}, but shares the tables that have not changed since an earlier snapshot, so that the comparison can skip them. */
    List<Table> tablesSince(Snapshot earlier) {
        List<Rows> old = earlier.rows();
        List<Table> all = new ArrayList<>();
        for (Rows rows : rows()) {
            all.add(rows.isSameAs(old.get(all.size())) ? earlier.tables().get(all.size()) : asTable(rows));
        }
        return all;
    }

    private static Table asTable(Rows rows) {
        List<Map<String, @Nullable Object>> named = new ArrayList<>();
        for (List<@Nullable Object> row : rows.values()) {
            Map<String, @Nullable Object> cells = new LinkedHashMap<>();
            for (int index = 0; index < row.size(); index++) {
                cells.put(rows.table().columns().get(index).name(), row.get(index));
            }
            named.add(cells);
        }
        Table table = Table.of(rows.table().name(), named)
                .withForeignKeys(rows.table().foreignKeys());
        List<String> key =
                rows.table().key().stream().map(TableSchema.Column::name).toList();
        return key.isEmpty()
                ? table
                : table.withKey(key.get(0), key.stream().skip(1).toArray(String[]::new));
    }
}
