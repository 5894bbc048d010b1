package postgres;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.DRIFT;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Checks what PostgreSQL's manual says about replication, durability and concurrent statements. */
@NeedsPostgres
@DisabledIfSystemProperty(named = InFallback.PROPERTY, matches = "true")
@Tag("nightly")
class ClusterTest {
    private static final Schema SCHEMA = Schema.sql(
            "create table orders (id int); create table stock as select id, 0 as count from generate_series(1, 2) id");

    @SimTest(seeds = 3)
    void a_failover_to_a_synchronous_standby_keeps_every_acknowledged_order(Sim sim) {
        Postgres db = Postgres.withStandby(sim, "db", SCHEMA).synchronous();
        assertThat(lostAfterFailover(sim, db, Faults.of(CRASH, POWER_LOSS, PARTITION)))
                .isEmpty();
    }

    @SimTest(seeds = 2)
    void a_failover_to_an_asynchronous_standby_loses_an_acknowledged_order(Sim sim) {
        Postgres db = Postgres.withStandby(sim, "db", SCHEMA);
        sim.awaitReady();
        sim.after(
                Duration.ofMillis(500),
                () -> db.primary().disconnect(db.machines().get(1)));
        assertThat(lostAfterFailover(sim, db, Faults.of(DRIFT))).isNotEmpty();
    }

    private static List<String> lostAfterFailover(Sim sim, Postgres db, Faults faults) {
        sim.awaitReady();
        sim.after(Duration.ofMillis(sim.pick("failover", 1_000, 5_000)), db::failover);
        List<String> lost = lostOrders(sim, db, faults);
        assertThat(db.primary().name()).isEqualTo("db2");
        assertThat(db.machines().get(0).isUp()).isFalse();
        db.execute("insert into orders values (0)");
        return lost;
    }

    @SimTest(seeds = 2, reachAll = true)
    void a_power_loss_loses_a_commit_without_synchronous_commit(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("synchronous_commit", "off");
        sim.sometimes(
                "a commit is lost", !lostOrders(sim, db, Faults.of(POWER_LOSS)).isEmpty());
    }

    private static Connection connect(Postgres db) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(Map.of("user", "app", "connectTimeout", "1", "socketTimeout", "2"));
        return DriverManager.getConnection(db.url(), properties);
    }

    private static List<String> lostOrders(Sim sim, Postgres db, Faults faults) {
        List<String> acknowledged = new ArrayList<>();
        sim.clients(2, client -> {
            for (int batch = 0; client.faultsAreActive(); batch++) {
                int first = 1_000_000 * client.id() + 20 * batch;
                client.attempt(() -> {
                    try (Connection connection = connect(db)) {
                        for (int id = first; id < first + 20; id++) {
                            Jdbc.sql(connection, "insert into orders values (?)", id);
                            acknowledged.add(Integer.toString(id));
                            Thread.sleep(50);
                        }
                    }
                });
            }
        });
        sim.run(faults.during(Duration.ofSeconds(8))
                .every(Duration.ofSeconds(1))
                .lasting(Duration.ofSeconds(2)));
        assertThat(acknowledged).isNotEmpty();
        acknowledged.removeAll(db.queryColumn("select id from orders"));
        return acknowledged;
    }

    @SimTest(seeds = 3, reachAll = true)
    void statements_of_different_sessions_overlap(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("deadlock_timeout", "10ms");
        sim.declare("two batches deadlock");
        sim.clients(2, client -> {
            try (Connection connection = connect(db);
                    Statement batch = connection.createStatement()) {
                connection.setAutoCommit(false);
                for (int round = 0; round < 30; round++) {
                    Thread.sleep(100 - System.currentTimeMillis() % 100);
                    Jdbc.sql(
                            connection,
                            "insert into orders select ? where not exists (select from orders where id = ?)",
                            round,
                            round);
                    connection.commit();
                    batch.addBatch("update stock set count = count + 1 where id = " + client.id());
                    batch.addBatch("update stock set count = count + 1 where id = " + (3 - client.id()));
                    try {
                        batch.executeBatch();
                    } catch (SQLException e) {
                        sim.sometimes("two batches deadlock", e.getSQLState().equals("40P01"));
                    }
                    connection.rollback();
                }
            }
        });
        sim.run();
        sim.sometimes(
                "insert where not exists races", db.queryLong("select count(*) - count(distinct id) from orders") > 0);
    }

    @SimTest(seeds = 1)
    void a_slot_for_logical_decoding_survives_a_power_loss(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("wal_level", "logical");
        sim.awaitReady();
        db.execute("select pg_create_logical_replication_slot('changes', 'test_decoding')");
        db.execute("insert into orders values (7)");
        db.primary().powerOff();
        db.primary().start();
        assertThat(db.queryColumn("select data from pg_logical_slot_get_changes('changes', null, null)"))
                .contains("table public.orders: INSERT: id[integer]:7");
    }

    @SimTest(seeds = 1)
    void check_of_effects_reads_the_new_primary_after_a_failover(Sim sim) {
        Postgres db = Postgres.withStandby(sim, "db", Schema.sql("create table sale (id int)"));
        db.execute("insert into sale values (1)");
        assertThat(StoreTest.tables(sim, "db1")).containsExactly("sale[]{}[{id=1}]");
        db.failover();
        db.execute("delete from sale; insert into sale values (2)");
        assertThat(StoreTest.tables(sim, "db1")).containsExactly("sale[]{}[{id=2}]");
    }
}
