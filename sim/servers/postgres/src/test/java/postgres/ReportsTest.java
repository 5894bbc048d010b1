package postgres;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants the two classic bugs, and checks that they are found, shrunk and explained. */
@NeedsPostgres
@Tag("rotated")
class ReportsTest {
    private static final Schema SCHEMA =
            Schema.resources("db/migration/V1__account.sql", "db/migration/V2__payment.sql");

    private static void deposits(Sim sim, String lock, long expected) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        sim.clients(2, client -> {
            try (Connection connection = Jdbc.connect()) {
                for (int i = 0; i < 5; i++) {
                    Bank.deposit(connection, lock);
                }
            }
        });
        sim.run();
        assertThat(db.queryLong("select balance from account where id = 1")).isEqualTo(expected);
    }

    static void lostUpdate(Sim sim) {
        deposits(sim, "", 100);
    }

    static void otherFailure(Sim sim) {
        deposits(sim, " for update", 99);
    }

    private static void charges(Sim sim, boolean checksForDuplicate, Function<Postgres, Faults> others) {
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("idle_in_transaction_session_timeout", "5s");
        sim.clients(2, client -> {
            for (int i = 0; i < 4; i++) {
                String request = "order-" + client.id() + i;
                client.retry(() -> Bank.charge(request, checksForDuplicate));
                Thread.sleep(100);
            }
        });
        sim.run(others.apply(db).plus(db.lostCommitResponse()).during(Duration.ofSeconds(5)));
        assertThat(db.queryColumn("select request from payment"))
                .doesNotHaveDuplicates()
                .hasSize(8);
    }

    /** A paused client would move its commits, and the plain shrinker of this test cannot move a fault along with them. */
    static void doubleCharge(Sim sim) {
        charges(sim, false, db -> Faults.of(PAUSE).on(db.machine()).lasting(Duration.ofMillis(500)));
    }

    @SimTest(seeds = 4)
    @Tag("nightly")
    void a_service_that_checks_for_duplicates_survives_all_faults(Sim sim) {
        charges(sim, true, db -> Faults.of(CRASH, PARTITION, RESET, PAUSE));
    }

    @Test
    void a_lost_update_shows_both_transactions_side_by_side() {
        Chronicle chronicle = new Chronicle();
        List<String> trace = new ArrayList<>();
        new Runs(ReportsTest.class, "lostUpdate").seed(1, new Trace(trace::add, chronicle));

        Cause cause = Patterns.of(chronicle).get(0);
        System.out.println(String.join("\n", cause.lines()));
        assertThat(cause.summary()).startsWith("Lost update of account.balance where id = 1");
        assertThat(cause.lines())
                .anyMatch(line -> line.matches(" +[0-9.]+ s \\| select balance from account where id = 1 +\\|"))
                .anyMatch(line -> line.matches(" +[0-9.]+ s \\| +\\| update account set balance = \\d+ where id = 1"))
                .anyMatch(line -> line.matches(".*at Bank.java:\\d+ in deposit.*"));
        assertThat(trace)
                .anyMatch(line ->
                        line.matches(".*\"update account set balance = 10 where id = 1\" +at Jdbc.java:\\d+.*"));
        assertThat(trace).anyMatch(line -> line.contains("where id = 1\" waits"));
        Page page = new Page("title", "", chronicle);
        page.withFindings(List.of(), Optional.of(cause));
        assertThat(page.html())
                .contains(
                        "<table class=\"sides\">",
                        "1 row: balance=0 (receive from db:5432)",
                        "<span class=\"source\">Bank.java:");
    }

    @Test
    void updates_under_a_row_lock_are_not_called_lost() {
        assertThat(new Runs(ReportsTest.class, "otherFailure").causes("100L")).isEmpty();
    }

    @Test
    void a_double_charge_is_shrunk_to_a_lost_commit_response() {
        Runs runs = new Runs(ReportsTest.class, "doubleCharge");
        Predicate<Sim> hasDuplicate = sim -> Runs.outcome(sim).contains("duplicate");
        Sim failed = LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> runs.seed(seed, new Trace()))
                .filter(hasDuplicate)
                .findFirst()
                .orElseThrow();
        Predicate<Plan> fails = plan -> hasDuplicate.test(runs.plan(plan, new Trace()));
        Plan shrunk = Shrinker.shrink(Simulator.of(failed).plan(), fails, 20);
        assertThat(Simulator.of(failed).plan().faults()).hasSizeGreaterThan(1);
        assertThat(shrunk.faults()).singleElement().asString().contains("lost-commit-response.db");

        Chronicle chronicle = new Chronicle();
        runs.plan(shrunk, new Trace(chronicle));
        Cause cause = Patterns.of(chronicle).get(0);
        System.out.println(String.join("\n", cause.lines()));
        assertThat(cause.summary()).endsWith("but its response was lost, and a retry committed the writes again.");
        assertThat(String.join("\n", cause.lines())).contains("got \"Connection reset\"", "committed at Bank.java:");
    }

    static void binaryValues(Sim sim) {
        Postgres.on(sim, "db");
        sim.call(() -> {
            String sql =
                    "select ?::numeric as n, 1.5::float8 as f, 7::int8 as i, date '2026-02-03' as d, 'it''s $1' as t, null as z";
            PreparedStatement statement =
                    Jdbc.connect(Jdbc.URL + "?user=app&prepareThreshold=-1").prepareStatement(sql);
            for (int i = 0; i < 2; i++) {
                statement.setBigDecimal(1, new BigDecimal("-12345.0670"));
                statement.execute();
            }
            return null;
        });
    }

    @Test
    void the_trace_shows_binary_parameters_and_results_as_text() {
        List<String> trace = new ArrayList<>();
        new Runs(ReportsTest.class, "binaryValues").seed(1, new Trace(trace::add));
        assertThat(trace)
                .filteredOn(line -> line.contains("select -12345.0670::numeric as n"))
                .hasSize(2)
                .allMatch(
                        line -> line.endsWith("-> 1 row: n=-12345.0670, f=1.5, i=7, d=2026-02-03, t=it's $1, z=NULL"));
    }
}
