package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static postgres.Jdbc.connect;
import static postgres.Jdbc.sql;
import static postgres.Jdbc.state;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.postgresql.PGConnection;

/** Tests the server's behaviour as clients and tests observe it. Each seed runs twice, so these tests also check determinism. */
@NeedsPostgres
@Tag("rotated")
class ServerTest {
    private static final Schema SCHEMA = Schema.resources("db/migration/V1__account.sql");

    private static String timed(Callable<String> work) throws Exception {
        long start = System.nanoTime();
        return work.call() + " after " + Math.round((System.nanoTime() - start) / 1e9) + " s";
    }

    @SimTest(seeds = 1)
    void clocks_and_timeouts_follow_simulated_time(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        sim.call(() -> {
            Connection holder = connect();
            Connection waiter = connect();
            assertThat(timed(() -> state(holder, "select pg_sleep(20)"))).isEqualTo("ok after 20 s");
            assertThat(Double.parseDouble(sql(holder, "select 1000 * extract(epoch from now())")))
                    .isCloseTo((double) System.currentTimeMillis(), within(50.0));
            String update = "update account set balance = 1";
            sql(holder, "set idle_in_transaction_session_timeout = '30s'; begin; " + update);
            assertThat(timed(() -> state(waiter, "set lock_timeout = '3s'; " + update)))
                    .isEqualTo("55P03 after 3 s");
            sql(waiter, "set statement_timeout = '4s'");
            assertThat(timed(() -> state(waiter, update))).isEqualTo("57014 after 4 s");
            sql(waiter, "reset all");
            Statement cancelled = waiter.createStatement();
            cancelled.setQueryTimeout(5);
            assertThatThrownBy(() -> cancelled.execute(update)).hasMessageContaining("due to user request");
            assertThat(timed(() -> state(waiter, update))).isEqualTo("ok after 18 s");
            assertThat(state(holder, "commit")).isEqualTo("25P03");
            db.machine().setClock(Duration.ofDays(-1));
            assertThat(sql(waiter, "select current_date")).isEqualTo("2025-12-31");
            assertThat(timed(() -> state(waiter, "select pg_sleep(2)"))).isEqualTo("ok after 2 s");
            return null;
        });
    }

    @SimTest(seeds = 1)
    void a_crash_recovers_from_the_log_and_a_graceful_stop_keeps_everything(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        db.execute("create unlogged table cache as select 1 as id");
        sim.after(Duration.ofSeconds(1), db.machine()::stop);
        assertThat(sim.call(() -> state(connect(), "select pg_sleep(10)"))).isEqualTo("57P01");
        sim.runFor(Duration.ofSeconds(2));
        db.machine().start();
        assertThat(db.queryLong("select count(*) from cache")).isEqualTo(1);

        sim.after(Duration.ofSeconds(1), db.machine()::kill);
        String outcome = sim.call(() -> {
            Connection holder = connect();
            sql(holder, "set synchronous_commit = off");
            sql(holder, "update account set balance = 7 where id = 1");
            sql(holder, "begin; update account set balance = 100 where id = 1");
            return state(connect(), "update account set balance = 200 where id = 1");
        });
        assertThat(outcome).isEqualTo("08006");
        assertThat(db.queryLong("select balance from account where id = 1")).isEqualTo(7);
        db.machine().start();
        assertThat(sim.call(() -> sql(connect(), "select count(*) from cache"))).isEqualTo("0");
    }

    @SimTest(seeds = 1)
    void large_messages_copy_checkpoints_and_extensions_work(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        sim.call(() -> {
            Connection connection = connect();
            assertThat(sql(connection, "select repeat(?, 2)", "x".repeat(500_000)))
                    .hasSize(1_000_000);
            PGConnection extended = connection.unwrap(PGConnection.class);
            extended.getCopyAPI().copyIn("copy account from stdin", new StringReader("3\t30\n4\t40\n"));
            StringWriter copy = new StringWriter();
            extended.getCopyAPI().copyOut("copy (select sum(balance) from account) to stdout", copy);
            assertThat(copy).hasToString("70\n");
            sql(connection, "create extension \"uuid-ossp\"; create extension pgcrypto");
            assertThat(sql(connection, "select concat_ws(' ', uuid_generate_v4(), uuid_generate_v1(), gen_salt('bf'))"))
                    .matches("\\S{14}4\\S+ \\S{14}1\\S+ \\$2a\\S+");
            for (String statement : Arrays.asList(
                    "checkpoint",
                    "vacuum analyze",
                    "create index concurrently on account (balance)",
                    "create database other")) {
                sql(connection, statement);
            }
            return sql(connect("jdbc:postgresql://db/other?user=app"), "select pg_current_wal_insert_lsn()");
        });
        assertThat(db.query("select id, null from account where balance = 40"))
                .containsExactly(Arrays.asList("4", null));
    }

    @SimTest(seeds = 1)
    void a_statement_of_the_test_releases_a_waiting_client(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        db.execute("begin; update account set balance = 5");
        sim.after(Duration.ofSeconds(7), () -> db.execute("commit"));
        assertThat(sim.call(() -> timed(() -> sql(connect(), "select balance from account for update"))))
                .isEqualTo("5 after 7 s");
    }

    @SimTest(seeds = 1)
    void keepalives_release_the_locks_of_a_client_that_lost_power(Sim sim) {
        Postgres.on(sim, "db", SCHEMA)
                .setting("tcp_keepalives_idle", "10")
                .setting("tcp_keepalives_interval", "2s")
                .setting("tcp_keepalives_count", "5");
        Machine holder = sim.client("holder", () -> {
            sql(connect(), "begin; lock account");
            Thread.sleep(60_000);
        });
        sim.after(Duration.ofMillis(500), holder::powerOff);
        sim.client("waiter", () -> {
            Thread.sleep(1_000);
            assertThat(timed(() -> state(connect(), "select * from account"))).isEqualTo("ok after 19 s");
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    @InFallback
    void the_real_server_has_no_tcp_port(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        assertThatThrownBy(() -> db.setting("listen_addresses", "localhost")).hasMessageContaining("must remain");
        sim.awaitReady();
        assertThat(db.queryColumn("show listen_addresses")).containsExactly("");
    }

    @SimTest(seeds = 1)
    void mistakes_of_the_test_are_explained(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        assertThatThrownBy(() -> db.setting("ssl", "on")).hasMessageContaining("ssl must remain 'off'");
        assertThatThrownBy(() -> Schema.resources("missing.sql"))
                .hasMessageContaining("missing.sql is not on the class path");
        assertThatThrownBy(() -> db.query("select * from nothing"))
                .hasMessage(
                        "PostgreSQL on db cannot run the statement \"select * from nothing\": ERROR 42P01: relation \"nothing\" does not exist");
        assertThatThrownBy(() -> db.queryLong("select id from account")).hasMessageContaining("returned [[1], [2]]");
        assertThatThrownBy(() -> db.setting("work_mem", "1MB")).hasMessageContaining("has already started");
        sim.client("holder", () -> {
            sql(connect(), "begin; lock account");
            Thread.sleep(2_000);
        });
        sim.after(Duration.ofSeconds(1), () -> {
            assertThatThrownBy(() -> db.query("select * from account")).hasMessageContaining("would wait (relation)");
            assertThat(db.queryLong("select 1")).isEqualTo(1);
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    @SuppressWarnings("AddressSelection") // a machine has one address
    void mistakes_of_a_client_get_the_errors_of_postgresql(Sim sim) {
        Postgres.on(sim, "db", Schema.sql("create table secret (id int); create role reader login"))
                .setting("max_connections", "5");
        sim.call(() -> {
            try (Socket socket = new Socket("db", 5432)) {
                socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
            }
            assertThatThrownBy(() -> connect(Jdbc.URL + "?user=app&sslmode=require"))
                    .hasMessageContaining("does not support SSL");
            assertThatThrownBy(() -> connect("jdbc:postgresql://db/none?user=app"))
                    .hasMessageContaining("\"none\" does not exist");
            Connection reader = connect(Jdbc.URL + "?user=reader");
            assertThat(state(reader, "select * from secret")).isEqualTo("42501");
            sql(
                    connect(),
                    "select pg_terminate_backend(?)",
                    reader.unwrap(PGConnection.class).getBackendPID());
            assertThat(state(reader, "select 1")).isEqualTo("57P01");
            for (int i = 0; i < 4; i++) {
                connect();
            }
            assertThatThrownBy(Jdbc::connect).isInstanceOf(SQLException.class).hasMessageContaining("too many clients");
            return null;
        });
    }
}
