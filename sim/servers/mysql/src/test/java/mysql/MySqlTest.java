package mysql;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.mysql.MySql;
import dev.ariadne.sim.mysql.Schema;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MySqlTest extends NeedsMySql {
    private static final String SCHEMA = "create table orders (id int primary key)";

    @SimTest(seeds = 2)
    void each_order_is_charged_once(Sim sim) {
        MySql db = MySql.on(sim, "db", Schema.sql("create table charge (order_id int unique)"));
        sim.clients(3, client -> client.retry(() -> charge(db.url(), client.id())));
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION));
        assertThat(db.queryColumn("select order_id from charge")).containsExactlyInAnyOrder("1", "2", "3");
    }

    private static void charge(String url, int order) throws SQLException {
        String timeouts = "?connectTimeout=5000&socketTimeout=5000";
        try (Connection connection = DriverManager.getConnection(url + timeouts, "app", "")) {
            connection.createStatement().execute("insert ignore into charge values (" + order + ")");
        }
    }

    @SimTest(seeds = 1)
    @Tag("rotated")
    void the_test_can_query_the_server(Sim sim) {
        MySql db = MySql.on(sim, "db", Schema.sql(SCHEMA));
        db.execute("insert into orders values (1); insert into orders values (2)");
        assertThat(db.queryLong("select sum(id) from orders")).isEqualTo(3);
        sim.await("the third order exists", Duration.ofSeconds(1), () -> {
            boolean exists = db.queryLong("select count(*) from orders") == 3;
            db.execute("insert ignore into orders values (3)");
            return exists;
        });
        assertThat(db.query("select null, 'größe', date(now()), length(repeat('x', 70000))"))
                .containsExactly(Arrays.asList(null, "größe", "2026-01-01", "70000"));
        assertThat(db.queryColumn("select repeat('x', 70000)").get(0)).hasSize(70_000);
        assertThatThrownBy(() -> db.execute("insert into orders values (1)"))
                .hasMessage(
                        "Cannot run \"insert into orders values (1)\" on db: ERROR 1062 (23000): Duplicate entry '1' for key 'orders.PRIMARY'");
    }

    @SimTest(seeds = 1)
    @Tag("nightly")
    void a_program_can_prepare_the_schema(Sim sim) {
        MySql db = MySql.on(sim, "shop", Schema.migration(Migration.class, "7"));
        assertThat(db.queryLong("select id from migrated")).isEqualTo(7);
    }

    public static final class Migration {
        private Migration() {}

        public static void main(String[] arguments) throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:mysql://db/app", "app", "")) {
                connection.createStatement().execute("create table migrated as select " + arguments[0] + " as id");
            }
        }
    }

    @Test
    @Tag("rotated")
    void a_script_that_fails_ends_the_run_with_its_error() {
        Sim run = Sim.play(
                sim -> MySql.on(sim, "db", Schema.sql("create tabel t (id int)")), 1, Budget.USUAL, new Trace());
        assertThat(run.violation().detail())
                .startsWith("The server's data could not be prepared. Cannot run \"create tabel")
                .contains("ERROR 1064");
    }

    /** A program with client-side and server-side prepared statements. */
    public static void main(String[] arguments) throws SQLException {
        for (String option : List.of("false", "true")) {
            try (Connection connection =
                            DriverManager.getConnection("jdbc:mysql://db/app?useServerPrepStmts=" + option, "app", "");
                    PreparedStatement insert = connection.prepareStatement("insert ignore into orders values (?)")) {
                insert.setInt(1, 7);
                insert.execute();
                connection.createStatement().execute("select id from orders");
            }
        }
        System.out.println("done");
    }

    private static Sim runProgram(Trace trace) {
        return runProgram(trace, Schema.sql(SCHEMA));
    }

    private static Sim runProgram(Trace trace, Schema schema) {
        return Sim.play(
                sim -> {
                    MySql.on(sim, "db", schema);
                    sim.awaitReady();
                    Machine program = sim.server("program", MySqlTest.class);
                    Simulator.of(sim).schedule().steps().openWindow(List.of(program.id()));
                    sim.await(
                            "the end",
                            Duration.ofSeconds(10),
                            () -> program.log().contains("done"));
                },
                1,
                Budget.USUAL,
                trace);
    }

    @Test
    @Tag("rotated")
    void only_the_step_that_inserts_a_row_has_an_effect() {
        assertThat(Simulator.of(runProgram(new Trace().withSteps()))
                        .schedule()
                        .steps()
                        .visits())
                .filteredOn(visits -> !visits.step().isDisk())
                .hasSizeGreaterThan(4)
                .filteredOn(StepVisits::hasEffect)
                .hasSize(1);
    }

    @Test
    @Tag("nightly")
    void ignored_insert_has_an_effect_if_its_table_has_a_trigger() {
        Schema audited = Schema.sql(
                SCHEMA,
                "create table audit (id int)",
                "create trigger audits before insert on orders for each row insert into audit values (new.id)");
        assertThat(Simulator.of(runProgram(new Trace().withSteps(), audited))
                        .schedule()
                        .steps()
                        .visits())
                .filteredOn(visits -> !visits.step().isDisk() && visits.hasEffect())
                .hasSize(2);
    }

    @Test
    @Tag("rotated")
    void the_trace_shows_statements_and_does_not_change_the_hash() {
        List<String> lines = new ArrayList<>();
        Sim traced = runProgram(new Trace(lines::add, new Chronicle()));
        assertThat(traced.violation()).isNull();
        assertThat(String.join("\n", lines))
                .contains(
                        "insert ignore into orders values (7)",
                        "OK, 1 row affected",
                        "(prepare) insert ignore into orders values (?)",
                        "1 row: id=7");
        assertThat(runProgram(new Trace()).world().trace().hashText())
                .isEqualTo(traced.world().trace().hashText());
    }
}
