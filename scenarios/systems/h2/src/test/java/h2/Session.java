package h2;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs random transactions on one connection, and checks every value that they read. */
final class Session {
    private static final List<String> QUERIES = List.of(
            "select n from counter where id = ?",
            "select max(n) from counter where id = ?",
            "select (select n from counter where id = ?)");
    private static final String LOCK = "select n from counter where id = ? for update";

    private final Connection connection;
    private final Counters counters;
    private final Random random = new Random();
    private final Map<String, PreparedStatement> statements = new LinkedHashMap<>();
    private final boolean repeatable;

    Session(Connection connection, int isolation, Counters counters) throws SQLException {
        this.connection = connection;
        this.counters = counters;
        repeatable = isolation != Connection.TRANSACTION_READ_COMMITTED;
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
    }

    void runTransaction() throws SQLException {
        Transaction transaction = new Transaction();
        try {
            for (int steps = random.nextInt(1, 7); steps > 0; steps--) {
                transaction.step(random.nextInt(counters.rows()));
            }
        } catch (SQLTransactionRollbackException | SQLTimeoutException conflict) {
            connection.rollback();
            return;
        }
        if (random.nextInt(8) == 0) {
            connection.rollback();
        } else {
            counters.commitBegins(transaction.increments);
            connection.commit();
            counters.commitReturned(transaction.increments);
        }
    }

    private PreparedStatement statement(String sql, int... parameters) throws SQLException {
        if (!statements.containsKey(sql)) {
            statements.put(sql, connection.prepareStatement(sql));
        }
        PreparedStatement statement = statements.get(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setInt(i + 1, parameters[i]);
        }
        return statement;
    }

    private final class Transaction {
        private final int[] increments = new int[counters.rows()];
        private final int[] committedAtStart = new int[counters.rows()];
        private final boolean[] locked = new boolean[counters.rows()];

        /** The committed value of each row, if the row lock or the isolation level guarantees that it stays the same. */
        private final Integer[] stable = new Integer[counters.rows()];

        private final List<String> history = new ArrayList<>();

        Transaction() {
            for (int row = 0; row < counters.rows(); row++) {
                committedAtStart[row] = counters.atLeast(row);
            }
        }

        void step(int row) throws SQLException {
            switch (random.nextInt(5)) {
                case 0, 1 -> read(anyQuery(), row);
                case 2 -> read(LOCK, row);
                case 3 -> increment(row, "update counter set n = n + 1 where id = ?", row);
                default -> {
                    int value = read(locked[row] ? anyQuery() : LOCK, row);
                    increment(row, "update counter set n = ? where id = ?", value + 1, row);
                }
            }
        }

        private String anyQuery() {
            return QUERIES.get(random.nextInt(QUERIES.size()));
        }

        private void increment(int row, String sql, int... parameters) throws SQLException {
            assertThat(statement(sql, parameters).executeUpdate()).isOne();
            history.add(sql + " (row " + row + ")");
            locked[row] = true;
            increments[row]++;
        }

        private int read(String sql, int row) throws SQLException {
            int atLeast = repeatable ? committedAtStart[row] : counters.atLeast(row);
            int value;
            try (ResultSet result = statement(sql, row).executeQuery()) {
                assertThat(result.next()).as("row %d exists", row).isTrue();
                value = result.getInt(1);
            }
            history.add(sql + " (row " + row + ") -> " + value);
            locked[row] |= sql.equals(LOCK);
            int committed = value - increments[row];
            if (stable[row] != null) {
                assertThat(committed)
                        .as("a locked or repeatable value in %s", history)
                        .isEqualTo(stable[row]);
            }
            assertThat(committed).as("a committed value in %s", history).isBetween(atLeast, counters.atMost(row));
            if (repeatable || locked[row]) {
                stable[row] = committed;
            }
            return value;
        }
    }
}
