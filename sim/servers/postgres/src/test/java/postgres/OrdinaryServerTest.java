package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static postgres.Jdbc.connect;
import static postgres.Jdbc.sql;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;

/** Tests that the server behaves like an ordinary installation, despite its prepared cluster and the test's session. */
@NeedsPostgres
@Tag("rotated")
class OrdinaryServerTest {
    private static final String KEEPALIVES =
            "# tcp_keepalives_idle = 10; # tcp_keepalives_interval = 2; # tcp_keepalives_count = 5";

    @SimTest(seeds = 1)
    void letters_outside_ascii_have_a_case(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        sim.awaitReady();
        assertThat(db.queryColumn("select upper('m\u00fcller')")).containsExactly("M\u00dcLLER");
        assertThat(db.queryColumn("show default_text_search_config")).containsExactly("pg_catalog.english");
    }

    @SimTest(seeds = 1)
    @Tag("nightly")
    void built_in_databases_exist_and_survive_a_crash(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        sim.call(() -> {
            Connection maintenance = connect("jdbc:postgresql://db/postgres?user=app");
            sql(maintenance, "create database shop template template0 locale 'C'");
            sql(maintenance, "create database copy template app");
            return sql(maintenance, "create table note as select 7 as id");
        });
        db.machine().kill();
        db.machine().start();
        assertThat(sim.call(() -> sql(connect("jdbc:postgresql://db/postgres?user=app"), "select id from note")))
                .isEqualTo("7");
        assertThat(db.queryColumn("select datname from pg_database"))
                .containsExactlyInAnyOrder("app", "copy", "postgres", "shop", "template0", "template1");
    }

    @SimTest(seeds = 1)
    void restarted_server_rejects_sessions_until_it_is_ready(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        sim.call(() -> {
            connect().close();
            db.machine().kill();
            db.machine().start();
            Set<String> states = new TreeSet<>();
            while (!states.contains("ok")) {
                try {
                    states.add(Jdbc.state(connect(), "select 1"));
                } catch (SQLException e) {
                    states.add(e.getSQLState());
                }
            }
            assertThat(states).contains("57P03");
            return null;
        });
        db.machine().kill();
        db.machine().start();
        sim.awaitReady();
        assertThat(sim.call(() -> sql(connect(), "select 1"))).isEqualTo("1");
    }

    @SimTest(seeds = 1)
    void prepared_database_can_replace_the_database_postgres(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table note as select 7 as id"))
                .database("postgres");
        assertThat(sim.call(() -> sql(connect(db.url() + "?user=app"), "select id from note")))
                .isEqualTo("7");
    }

    static final class Migration {
        public static void main(String[] arguments) throws Exception {
            sql(connect(), "create table seen as select current_setting('work_mem') as value");
        }
    }

    @SimTest(seeds = 1)
    void settings_apply_to_scripts_and_migrations_but_session_limits_do_not(Sim sim) {
        Postgres scripted = Postgres.on(
                        sim,
                        "scripted",
                        Schema.sql("create extension pg_stat_statements; select pg_stat_statements_reset()"))
                .setting("shared_preload_libraries", "pg_stat_statements")
                .setting("default_transaction_read_only", "on");
        Postgres migrated =
                Postgres.on(sim, "db", Schema.migration(Migration.class)).setting("work_mem", "7MB");
        sim.awaitReady();
        assertThat(scripted.queryColumn("show transaction_read_only")).containsExactly("on");
        assertThat(migrated.queryColumn("select value from seen")).containsExactly("7MB");
    }

    @SimTest(seeds = 1)
    void session_of_the_test_is_invisible_keeps_its_state_and_needs_no_free_slot(Sim sim) {
        Postgres db = Postgres.on(sim, "db").setting("max_connections", "4");
        db.execute("set work_mem = '7MB'");
        sim.call(() -> {
            Connection first = connect();
            assertThat(sql(first, "select count(*) from pg_stat_activity where datname = 'app'"))
                    .isEqualTo("1");
            assertThat(sql(first, "show max_connections")).isEqualTo("4");
            for (int i = 1; i < 4; i++) {
                connect();
            }
            assertThatThrownBy(Jdbc::connect).hasMessageContaining("too many clients");
            assertThat(db.queryColumn("show work_mem")).containsExactly("7MB");
            return null;
        });
    }

    @SimTest(seeds = 1)
    void server_sees_the_simulated_addresses(Sim sim) {
        Postgres.on(sim, "db");
        sim.call(() -> {
            assertThat(sql(
                            connect(),
                            "select concat_ws(' ', inet_client_addr(), inet_server_addr(), inet_server_port())"))
                    .isEqualTo(InetAddress.getLocalHost().getHostAddress() + " "
                            + InetAddress.getAllByName("db")[0].getHostAddress() + " 5432");
            return null;
        });
    }

    @SimTest(seeds = 1)
    void keepalives_can_be_set_in_a_session(Sim sim) {
        assertLockIsFreedAfter(20, sim, Postgres.on(sim, "db"), KEEPALIVES.replace("#", "set"));
    }

    @SimTest(seeds = 1)
    void user_timeout_shortens_the_keepalives_of_a_database(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql(KEEPALIVES.replace("#", "alter database app set")));
        assertLockIsFreedAfter(14, sim, db, "set tcp_user_timeout = '13s'");
    }

    @SimTest(seeds = 1, simulatedSecondsMax = 10_000)
    @Tag("nightly")
    void keepalives_have_the_defaults_of_linux(Sim sim) {
        assertLockIsFreedAfter(7_875, sim, Postgres.on(sim, "db"), "select 1");
    }

    private static void assertLockIsFreedAfter(int seconds, Sim sim, Postgres db, String statements) {
        Machine holder = sim.client("holder", () -> {
            sql(connect(), statements + "; select pg_advisory_lock(1)");
            Thread.sleep(60_000);
        });
        sim.after(Duration.ofMillis(500), holder::powerOff);
        sim.run();
        String locks = "select count(*) from pg_locks where locktype = 'advisory'";
        sim.runFor(Duration.ofSeconds(seconds - 1));
        assertThat(db.queryLong(locks)).isEqualTo(1);
        sim.runFor(Duration.ofSeconds(2));
        assertThat(db.queryLong(locks)).isZero();
    }
}
