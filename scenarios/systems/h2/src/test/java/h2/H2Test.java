package h2;

import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.sql.Connection.TRANSACTION_SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs concurrent transactions on an embedded H2 database. */
class H2Test {
    private static final String URL = "jdbc:h2:mem:test" + System.getProperty("h2.settings", "");

    /** Each seed concentrates its thread switches on one layer of H2. */
    private static final List<String> PACKAGES = List.of("org.h2.engine", "org.h2.mvstore.db", "org.h2.mvstore.tx");

    @SimTest(seeds = 100)
    void read_committed(Sim sim) {
        run(sim, TRANSACTION_READ_COMMITTED);
    }

    @SimTest(seeds = 100)
    void repeatable_read_and_serializable(Sim sim) {
        run(sim, sim.pick("serializable", 0, 1) == 0 ? TRANSACTION_REPEATABLE_READ : TRANSACTION_SERIALIZABLE);
    }

    private static void run(Sim sim, int isolation) {
        sim.focusOn(PACKAGES.get((int) sim.pick("package", 0, PACKAGES.size() - 1)));
        int threads = (int) sim.pick("threads", 2, 4);
        Counters counters = new Counters((int) sim.pick("rows", 1, 3));
        sim.client("app", () -> {
            try (Connection connection = DriverManager.getConnection(URL);
                    Statement sql = connection.createStatement()) {
                sql.execute("create table counter (id int primary key, n int)");
                sql.execute("insert into counter select x - 1, 0 from system_range(1, " + counters.rows() + ")");
                ExecutorService pool = Executors.newFixedThreadPool(threads);
                Callable<Void> session = () -> runSession(isolation, counters);
                for (Future<Void> finished : pool.invokeAll(Collections.nCopies(threads, session))) {
                    finished.get();
                }
                pool.shutdown();
                checkTotals(sql, counters);
            }
        });
        sim.run();
    }

    private static Void runSession(int isolation, Counters counters) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL)) {
            Session session = new Session(connection, isolation, counters);
            for (int i = 0; i < 100; i++) {
                session.runTransaction();
            }
        }
        return null;
    }

    private static void checkTotals(Statement sql, Counters counters) throws SQLException {
        try (ResultSet rows = sql.executeQuery("select n from counter order by id")) {
            for (int row = 0; row < counters.rows(); row++) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getInt(1))
                        .as("the final value of row %d", row)
                        .isPositive()
                        .isEqualTo(counters.atLeast(row));
            }
        }
    }
}
