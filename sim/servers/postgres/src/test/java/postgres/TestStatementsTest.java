package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static postgres.Jdbc.connect;
import static postgres.Jdbc.sql;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests that the test's own statements work in every state of the machine, take no time, and never cause a loss of data. */
@NeedsPostgres
@Tag("rotated")
class TestStatementsTest {
    private static final Schema SCHEMA = Schema.resources("db/migration/V1__account.sql");
    private static final String BALANCE = "select balance from account where id = 1";

    @SimTest(seeds = 1)
    void statements_work_while_the_machine_is_paused_stopping_or_down(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("synchronous_commit", "off");
        String deposit = "update account set balance = balance + 1";
        db.execute(deposit);
        assertThat(sim.world().now()).isZero();
        db.machine().powerOff();
        sim.runFor(Duration.ofSeconds(90));
        db.execute("begin");
        db.execute(deposit);
        db.execute("commit");
        assertThat(db.queryColumn("select localtime(0)")).containsExactly("00:01:30");

        db.machine().start();
        assertThat(sim.call(() -> sql(connect(), BALANCE))).isEqualTo("2");
        db.machine().pause(Duration.ofSeconds(1));
        db.execute(deposit);
        sim.runFor(Duration.ofSeconds(2));
        db.machine().stop();
        sim.await("the server is down", Duration.ofSeconds(5), () -> {
            assertThat(db.queryLong(BALANCE)).isEqualTo(3);
            return !db.machine().isUp();
        });
    }

    /** A commit of the test needs the lock of the log, so it ends the sync of a client's commit early. The power loss must not undo that sync. */
    @SimTest(seeds = 3)
    void power_loss_right_after_a_statement_keeps_the_commits_that_it_saw(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        sim.awaitReady();
        sim.server("writer", () -> {
            Connection connection = connect();
            while (Jdbc.state(connection, "update account set balance = balance + 1 where id = 1")
                    .equals("ok")) {}
            Thread.sleep(60_000);
        });
        sim.runFor(Duration.ofNanos(sim.pick("nanos", 20_000_000, 30_000_000)));
        db.execute("update account set balance = 7 where id = 2");
        List<List<String>> seen = db.query("select balance from account order by id");
        db.machine().powerOff();
        assertThat(db.queryLong(BALANCE))
                .isGreaterThanOrEqualTo(Long.parseLong(seen.get(0).get(0)))
                .isPositive();
        assertThat(db.queryLong("select balance from account where id = 2")).isEqualTo(7);
    }

    @SimTest(seeds = 1)
    void wait_needs_few_queries_and_checks_its_condition_at_the_timeout(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        sim.awaitReady();
        int[] queries = {0};
        sim.after(Duration.ofSeconds(2), () -> db.execute("update account set balance = 7"));
        sim.await("the update", Duration.ofSeconds(2), () -> {
            assertThat(++queries[0]).isLessThan(100);
            return db.queryLong(BALANCE) == 7;
        });
        assertThatThrownBy(() -> sim.await("another update", Duration.ofMillis(1), () -> db.queryLong(BALANCE) == 8))
                .hasMessageStartingWith("Timed out after 0.001 s waiting until another update.");
    }
}
