package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the runs that must fail with an explanation. */
@NeedsPostgres
@Tag("rotated")
class RejectionTest {
    private static String outcome(Simulation simulation) {
        return Runs.outcome(Runs.play(1, simulation));
    }

    /** The paths are relative to the run's own data directory. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            select pg_read_file('PG_VERSION')                                 | accesses real files with pg_read_file
            copy (select 1 from pg_class) to 'copy.txt'                       | accesses a real file instead of STDIN or STDOUT
            copy (select 1) to program 'true'                                 | runs a program
            create extension dblink; select dblink_connect('host=@DATA@')     | opens a connection
            select pg_reload_conf()                                           | signals the postmaster
            """)
    @InFallback
    void features_outside_the_simulation_are_rejected_by_name(String sql, String reason) {
        assertThat(outcome(sim -> {
                    Postgres db = Postgres.on(sim, "db");
                    db.execute(sql.replace(
                            "@DATA@", db.queryColumn("show data_directory").get(0)));
                }))
                .startsWith("Not simulated: PostgreSQL on db cannot run the statement \"" + sql.substring(0, 20))
                .contains("because it " + reason + ", which is not simulated");
    }

    /** The text of these statements does not reveal the access, so the gate must detect it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            do $$ begin copy (select 1) to '#/out'; end $$                    | writes the real file #/out
            select lo_create(7); do 'begin perform lo_export(7, ''../out''); end' | writes the real file ../out
            do $$ begin perform pg_read_file('#/in'); end $$                  | reads the real file #/in
            do $$ begin perform pg_stat_file('#/in'); end $$                  | reads the real file #/in
            do $$ begin perform pg_ls_dir('#'); end $$                        | reads the real file #
            create tablespace other location '#'                              | writes the real file #
            """)
    @InFallback
    void indirect_access_to_real_files_is_rejected(String sql, String reason, @TempDir Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path in = Files.writeString(folder.resolve("in"), "real");
        assertThat(outcome(sim -> Postgres.on(sim, "db").execute(sql.replace("#", folder.toString()))))
                .contains("because it " + reason.replace("#", folder.toString()) + ", which is not simulated");
        assertThat(folder.toFile().listFiles()).containsExactly(in.toFile());
    }

    @Test
    void files_of_the_installation_remain_readable() {
        assertThat(outcome(sim -> Postgres.on(sim, "db").execute("""
                        create extension unaccent;
                        select unaccent('a'), to_tsvector('german', 'die Katzen'), now() at time zone 'Asia/Tokyo',
                            (select count(*) from pg_timezone_names), (select count(*) from pg_available_extensions),
                            (select count(*) from pg_hba_file_rules), (select count(*) from pg_file_settings),
                            pg_database_size('template0'), 'a' < 'B' collate "en-x-icu"
                        """))).isEqualTo("passed");
    }

    static void dropsDatabase(Sim sim) {
        Postgres.on(sim, "db").execute("create database other");
        sim.call(() -> Jdbc.sql(Jdbc.connect(), "drop database other"));
    }

    static void replicates(Sim sim) {
        Postgres.on(sim, "db");
        sim.call(() -> Jdbc.connect(Jdbc.URL + "?user=app&replication=database&assumeMinServerVersion=15"));
    }

    @Test
    @InFallback
    void requests_of_clients_are_rejected_too() {
        assertThat(Runs.outcome(new Runs(RejectionTest.class, "dropsDatabase").seed(1, new Trace())))
                .contains("\"drop database other\", because it waits for the server's background processes");
        assertThat(Runs.outcome(new Runs(RejectionTest.class, "replicates").seed(1, new Trace())))
                .contains("cannot run a replication connection");
    }

    @Test
    @DisabledIfSystemProperty(named = InFallback.PROPERTY, matches = "true")
    void a_statement_of_the_test_names_a_system_call_that_is_not_simulated() {
        assertThat(outcome(sim -> Postgres.on(sim, "db").execute("copy (select 1) to program 'ipcmk -Q'")))
                .startsWith("Not simulated: PostgreSQL on db cannot finish the statement")
                .contains("ipcmk calls the system call msgget");
    }

    @Test
    void a_wiped_disk_is_rejected() {
        assertThat(outcome(sim -> {
                    Postgres.on(sim, "db");
                    sim.run(Faults.of(FaultKind.WIPE).during(Duration.ofSeconds(2)));
                }))
                .contains("The fault WIPE hit PostgreSQL on db");
    }

    @Test
    void the_watchdog_names_a_statement_that_never_ends() {
        String loop = "do 'begin loop end loop; end'";
        String outcome = outcome(sim -> {
            Postgres db = Postgres.on(sim, "db");
            db.execute("select 1");
            System.setProperty("sim.servers.timeout", "1");
            try {
                db.execute(loop);
            } finally {
                System.clearProperty("sim.servers.timeout");
            }
        });
        assertThat(outcome)
                .startsWith("Server stuck: PostgreSQL on db did not finish the statement \"" + loop + "\" within 1 s");
    }

    static final class BrokenMigration {
        public static void main(String[] arguments) throws Exception {
            Jdbc.sql(Jdbc.connect(), "alter table missing add column id int");
        }
    }

    @Test
    void a_bad_schema_or_setting_is_reported_with_the_error_of_postgresql() {
        assertThat(outcome(sim -> Postgres.on(sim, "db", Schema.sql("create tabel t (id int)"))
                        .execute("select 1")))
                .contains("could not be prepared", "syntax error at or near \"tabel\"");
        assertThat(outcome(sim -> {
                    Postgres.on(sim, "db", Schema.migration(BrokenMigration.class));
                    sim.awaitReady();
                }))
                .contains("BrokenMigration exited with status 1", "relation \"missing\" does not exist");
        assertThat(outcome(sim -> {
                    Postgres.on(sim, "db").setting("work_men", "1MB");
                    sim.awaitReady();
                }))
                .contains("db exited with status 1", "unrecognized configuration parameter \"work_men\"");
    }
}
