package mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.history.Transaction;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Phenomenon;
import dev.ariadne.checker.transaction.report.Isolation;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.mysql.MySql;
import dev.ariadne.sim.mysql.Schema;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Checks list-append histories against MySQL's isolation levels. */
@Tag("nightly")
class IsolationTest extends NeedsMySql {
    private static final String SCHEMA = "create table list (id int primary key, elements text not null)";

    @SimTest(seeds = 2)
    void serializable_has_no_anomaly(Sim sim) {
        Isolation.assertHolds(ConsistencyModel.SERIALIZABLE, listAppend(sim, "SERIALIZABLE"));
    }

    /** A transaction reads from a snapshot, but writes to the latest version of a row, and then sees that version. */
    @SimTest(seeds = 2, reachAll = true)
    void repeatable_read_has_read_skew_write_skew_and_nonrepeatable_reads(Sim sim) {
        Recorder history = listAppend(sim, "REPEATABLE-READ");
        Isolation.assertHolds(ConsistencyModel.READ_COMMITTED, history);
        var found = IsolationChecker.check(
                        TransactionReader.of(history.history(), ObjectKind.LIST_APPEND), ConsistencyModel.SERIALIZABLE)
                .occurrences();
        for (Phenomenon allowed : List.of(Phenomenon.G_SINGLE_ITEM, Phenomenon.G2_ITEM, Phenomenon.INTERNAL)) {
            sim.sometimes(allowed.title(), found.stream().anyMatch(anomaly -> anomaly.phenomenon() == allowed));
        }
    }

    private static Recorder listAppend(Sim sim, String level) {
        MySql db = MySql.on(sim, "db", Schema.sql(SCHEMA)).setting("transaction_isolation", level);
        Recorder history = new Recorder(sim.world()::now)
                .treatAsFailedIf(e -> e instanceof SQLException failure
                        && failure.getSQLState().equals("40001"));
        List<Boolean> commits = new ArrayList<>();
        sim.clients(4, client -> {
            Random random = new Random();
            try (Connection connection = connect(db)) {
                connection.setAutoCommit(false);
                for (int number = 0; number < 120; number++) {
                    long firstElement = 10_000L * client.id() + 10L * number;
                    commits.add(history.transaction(client.id(), transaction -> {
                                for (int step = random.nextInt(2, 5); step > 0; step--) {
                                    step(
                                            transaction,
                                            connection,
                                            random.nextInt(5),
                                            random.nextInt(5) < 2,
                                            firstElement + step);
                                }
                                connection.commit();
                            })
                            .ok());
                    connection.rollback();
                }
            }
        });
        sim.run();
        assertThat(commits).filteredOn(committed -> committed).hasSizeGreaterThan(120);
        return history;
    }

    private static void step(Transaction transaction, Connection connection, int key, boolean appends, long element)
            throws Exception {
        if (appends) {
            String upsert =
                    "insert into list values (%d, '%d') on duplicate key update elements = concat(elements, ',%2$d')"
                            .formatted(key, element);
            transaction.append(key, element, () -> connection.createStatement().execute(upsert));
        } else {
            transaction.read(key, () -> {
                ResultSet row =
                        connection.createStatement().executeQuery("select elements from list where id = " + key);
                return row.next()
                        ? Stream.of(row.getString(1).split(","))
                                .map(Long::valueOf)
                                .toList()
                        : List.<Long>of();
            });
        }
    }
}
