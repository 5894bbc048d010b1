package postgres;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static postgres.Jdbc.sql;

import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Five clients contend for locks of all kinds, and read everything that could reveal the real computer. Every fourth seed has faults. */
final class MixedWorkload {
    /** The checks that show that the workload does contend, by SQLSTATE. */
    static final Map<String, String> ERRORS = Map.of(
            "40P01", "deadlock",
            "40001", "serialization failure",
            "55P03", "lock timeout",
            "57014", "statement timeout");

    static final List<String> WAITS = List.of("row lock wait", "advisory lock wait", "skipped a locked row");

    private static final int TRANSACTIONS = 12;
    private static final long WAIT_NANOS = 8_000_000;
    private static final Schema SCHEMA = Schema.sql("""
            create table counter (id int primary key, value bigint);
            insert into counter select id, 1 from generate_series(0, 2) id;
            create table job (id serial primary key, owner int, token uuid default gen_random_uuid(), added timestamptz default now());
            insert into job (owner) select null from generate_series(1, 100);
            create table doctor (id int primary key, shifts int);
            insert into doctor select id, 0 from generate_series(1, 5) id;
            """);

    private final Sim sim;
    private final int id;
    private final Random random = new Random();
    private Connection connection;

    private MixedWorkload(Sim sim, int id) {
        this.sim = sim;
        this.id = id;
    }

    static void run(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("deadlock_timeout", "25ms");
        sim.clients(5, client -> new MixedWorkload(sim, client.id()).work(client));
        if (sim.seed() % 4 == 0) {
            sim.run(Faults.of(CRASH, STOP, RESET, PAUSE)
                    .plus(db.lostCommitResponse())
                    .during(Duration.ofMillis(500))
                    .every(Duration.ofMillis(150))
                    .lasting(Duration.ofMillis(50)));
        } else {
            sim.run();
        }
        sim.note(db.query("select xmin, ctid, * from counter").toString());
    }

    private void work(Client client) throws Exception {
        for (int i = 0; i < TRANSACTIONS; i++) {
            if (connection == null || connection.isClosed()) {
                connection = client.retryAndGet(() -> Jdbc.connect(Jdbc.URL + "?user=app&socketTimeout=5"));
                connection.setAutoCommit(false);
            }
            try {
                transaction();
                Thread.sleep(random.nextInt(20));
                connection.commit();
            } catch (SQLException e) {
                if (ERRORS.containsKey(e.getSQLState())) {
                    sim.sometimes(ERRORS.get(e.getSQLState()), true);
                } else if (!e.getSQLState().matches("08...|57P01") || sim.seed() % 4 != 0) {
                    throw e;
                }
                client.attempt(connection::rollback);
            }
        }
    }

    private void transaction() throws Exception {
        int row = random.nextInt(2);
        switch (random.nextInt(9)) {
            case 0 -> {
                timed("row lock wait", "select value from counter where id = " + row + " for update");
                update(row);
            }
            case 1 -> {
                String first = sql(connection, "select min(id) from job where owner is null");
                String taken = sql(
                        connection,
                        "select id from job where owner is null order by id limit 1 for update skip locked");
                sim.sometimes("skipped a locked row", !first.equals(taken));
                sql(connection, "update job set owner = ? where id = " + taken + " returning token, added", id);
            }
            case 2 ->
                timed(
                        "advisory lock wait",
                        "select pg_advisory_xact_lock" + (row == 0 ? "" : "_shared") + "(7), nextval('job_id_seq')");
            case 3, 4 -> {
                sql(connection, "set transaction isolation level serializable");
                sql(connection, "select sum(shifts) from doctor");
                sql(connection, "update doctor set shifts = shifts + 1 where id = ?", id);
            }
            case 5, 6 -> {
                update(row);
                Thread.sleep(10);
                update(1 - row);
            }
            case 7 -> {
                sql(connection, "set local " + (random.nextBoolean() ? "lock" : "statement") + "_timeout = 5");
                update(row);
            }
            default -> {
                sql(
                        connection,
                        "select now(), pg_sleep(0.003), clock_timestamp(), random(), gen_random_uuid(), pg_backend_pid(),"
                                + " txid_current(), pg_current_wal_insert_lsn(), pg_postmaster_start_time()");
                sql(connection, "select pid, locktype, mode, granted from pg_locks");
                sql(
                        connection,
                        "select pid, state, query_start, wait_event from pg_stat_activity where datname = 'app'");
                sql(connection, "listen news; notify news, 'from " + id + "'");
            }
        }
    }

    private void update(int row) throws SQLException {
        sql(
                connection,
                "update counter set value = (31 * value + ?) % 1000003 where id = ? returning value, xmin",
                id,
                row);
    }

    private void timed(String check, String statement) throws SQLException {
        long start = System.nanoTime();
        sql(connection, statement);
        sim.sometimes(check, System.nanoTime() - start > WAIT_NANOS);
    }
}
