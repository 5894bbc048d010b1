package postgres;

import static dev.ariadne.checker.transaction.model.Phenomenon.G2_ITEM;
import static dev.ariadne.checker.transaction.model.Phenomenon.G_SINGLE_ITEM;
import static dev.ariadne.checker.transaction.model.Phenomenon.INTERNAL;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static org.assertj.core.api.Assertions.assertThat;
import static postgres.Jdbc.sql;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.history.Transaction;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.report.Isolation;
import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks list-append histories, with crashes and lost commit responses, against the isolation levels in PostgreSQL's manual. */
@NeedsPostgres
@Tag("nightly")
class IsolationTest {
    private static final int SEEDS = Integer.getInteger("postgres.seeds", 2);
    private static final int TRANSACTIONS = 30;
    private static final int KEYS = 5;
    private static final Schema SCHEMA = Schema.sql("create table list (key int primary key, elements text not null)");

    static void serializable(Sim sim) {
        listAppend(sim, "serializable", ConsistencyModel.SERIALIZABLE);
    }

    static void repeatableRead(Sim sim) {
        listAppend(sim, "repeatable read", ConsistencyModel.SNAPSHOT_ISOLATION);
    }

    static void readCommitted(Sim sim) {
        listAppend(sim, "read committed", ConsistencyModel.READ_COMMITTED);
    }

    @Test
    void serializable_has_no_anomaly() {
        assertThat(anomalies("serializable")).isEmpty();
    }

    @Test
    void repeatable_read_is_snapshot_isolation_and_has_write_skew() {
        assertThat(anomalies("repeatableRead")).containsOnlyKeys(G2_ITEM.title());
    }

    @Test
    void read_committed_has_read_skew_nonrepeatable_reads_and_write_skew() {
        assertThat(anomalies("readCommitted")).containsKeys(G_SINGLE_ITEM.title(), INTERNAL.title(), G2_ITEM.title());
    }

    /** Checks that all seeds satisfy their level, and returns the number of seeds with each anomaly. */
    private static Map<String, Long> anomalies(String level) {
        Collection<Sim> runs = new Runs(IsolationTest.class, level).seeds(SEEDS).values();
        assertThat(runs).extracting(Runs::outcome).hasSize(SEEDS).containsOnly("passed");
        Map<String, Long> seeds = new TreeMap<>();
        runs.forEach(
                sim -> Simulator.of(sim).checks().reached().keySet().forEach(name -> seeds.merge(name, 1L, Long::sum)));
        seeds.keySet().removeIf(name -> name.endsWith("-process") || name.endsWith("-realtime"));
        System.out.println(level + ", " + SEEDS + " seeds; seeds with each anomaly: " + seeds);
        return seeds;
    }

    private static void listAppend(Sim sim, String level, ConsistencyModel guaranteed) {
        Postgres db = Postgres.on(sim, "db", SCHEMA)
                .setting("default_transaction_isolation", level)
                .setting("deadlock_timeout", "10ms");
        Recorder history = new Recorder(sim.world()::now)
                .treatAsFailedIf(e -> e instanceof SQLException failure
                        && failure.getSQLState().startsWith("40"));
        sim.clients(4, client -> work(client, history));
        sim.run(Faults.of(CRASH)
                .plus(db.lostCommitResponse())
                .every(Duration.ofMillis(200))
                .lasting(Duration.ofMillis(30)));
        Isolation.assertHolds(guaranteed, history);
        IsolationChecker.check(
                        TransactionReader.of(history.history(), ObjectKind.LIST_APPEND), ConsistencyModel.SERIALIZABLE)
                .occurrences()
                .forEach(anomaly -> sim.sometimes(anomaly.phenomenon().title(), true));
    }

    private static void work(Client client, Recorder history) throws Exception {
        Random random = new Random();
        Connection open = null;
        for (int number = 0; number < TRANSACTIONS; number++) {
            if (open == null || open.isClosed()) {
                open = client.retryAndGet(() -> Jdbc.connect(Jdbc.URL + "?user=app&socketTimeout=2"));
                open.setAutoCommit(false);
            }
            Connection connection = open;
            long firstElement = 10_000L * client.id() + 10L * number;
            boolean hasCommitted = history.transaction(client.id(), transaction -> {
                        for (int step = random.nextInt(2, 5); step > 0; step--) {
                            step(
                                    transaction,
                                    connection,
                                    random.nextInt(KEYS),
                                    random.nextInt(5) < 2,
                                    firstElement + step);
                        }
                        connection.commit();
                    })
                    .ok();
            if (!hasCommitted) {
                client.attempt(connection::rollback);
            }
        }
    }

    private static void step(Transaction transaction, Connection connection, int key, boolean appends, long element)
            throws Exception {
        if (appends) {
            String upsert =
                    "insert into list values (?, ?) on conflict (key) do update set elements = list.elements || ',' || excluded.elements";
            transaction.append(key, element, () -> sql(connection, upsert, key, Long.toString(element)));
        } else {
            transaction.read(key, () -> {
                String elements = sql(connection, "select elements from list where key = ?", key);
                return elements == null
                        ? List.<Long>of()
                        : Stream.of(elements.split(",")).map(Long::valueOf).toList();
            });
        }
    }
}
