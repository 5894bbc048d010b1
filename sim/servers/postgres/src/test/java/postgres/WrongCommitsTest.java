package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static postgres.Jdbc.sql;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.engine.cause.WrongCommits;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.observe.RowChange;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.stub.HttpStub;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fails a run as the check of effects would, and checks which commits the report names. */
@NeedsPostgres
@Tag("rotated")
class WrongCommitsTest {
    private static final Schema SCHEMA =
            Schema.sql("create table payment (request text); create table refund (payment_id int)");

    private static void fail(Sim sim, List<String> surplus, List<String> lacking, RowChange... rows) {
        var parts = new WrongData.Parts(List.of("The data is wrong."), List.of(rows), List.of());
        sim.world().trace().attach(new WrongData("other", surplus, lacking, List.of("user-10"), List.of(), 1, parts));
        sim.world()
                .trace()
                .attach(new WrongData("status 500", surplus, lacking, List.of("user-1"), List.of("7"), 1, parts));
        sim.always("effects", false, () -> "status 500");
    }

    private static Chronicle run(String method) {
        Chronicle run = new Chronicle();
        assertThat(Runs.outcome(new Runs(WrongCommitsTest.class, method).seed(1, new Trace(run))))
                .endsWith("status 500");
        return run;
    }

    /** Returns the sections without times and line numbers. */
    private static String report(String method) {
        Chronicle run = run(method);
        assertThat(DisputedValues.of(run).inData("500 user-1")).contains("user-1");
        return WrongCommits.sections(run, true).stream()
                .flatMap(section -> section.text().stream())
                .map(line -> line.replaceAll("\\d+\\.\\d+ s|\\.java:\\d+", "")
                                .replaceAll(" +", " ")
                                .strip() + "\n")
                .collect(Collectors.joining());
    }

    static void payTwice(Sim sim) {
        Postgres.on(sim, "db", SCHEMA);
        sim.clients(2, client -> {
            Connection connection = Jdbc.connect();
            sql(connection, "insert into payment values (?)", "user-10");
            sql(connection, "select 1 from payment where request = ?", "user-1");
            Thread.sleep(100L * client.id());
            connection.setAutoCommit(false);
            sql(connection, "insert into payment values (?)", "user-1");
            connection.commit();
            var savepoint = connection.setSavepoint();
            sql(connection, "insert into payment values (?)", "user-1");
            connection.rollback(savepoint);
            connection.commit();
        });
        sim.run();
        fail(sim, List.of("payment"), List.of());
    }

    @Test
    void surplus_rows_show_only_the_commits_of_their_operation_and_the_race() {
        assertThat(report("payTwice")).startsWith("""
                The operation's writes to payment:
                thread "main" of client1 committed at WrongCommitsTest in payTwice
                insert into payment values ('user-1')
                at WrongCommitsTest in payTwice
                thread "main" of client2 committed at WrongCommitsTest in payTwice
                insert into payment values ('user-1')
                at WrongCommitsTest in payTwice
                Two threads worked on this data at the same time:
                """).contains("-> no rows").doesNotContain("user-10");
    }

    static void crashAfterCharge(Sim sim) {
        Postgres.on(sim, "db", SCHEMA);
        HttpStub.on(sim, "provider").respond("POST", "/charges", 201, "");
        sim.awaitReady();
        Machine shop = sim.server("shop", () -> {
            URLConnection charge = URI.create("http://provider/charges").toURL().openConnection();
            charge.setDoOutput(true);
            charge.getOutputStream().write("user-1".getBytes(StandardCharsets.UTF_8));
            charge.getInputStream().close();
            sql(Jdbc.connect(), "insert into payment values (?)", "user-1");
            System.out.println("saved");
            Thread.sleep(100);
        });
        sim.await("the commit", Duration.ofSeconds(5), () -> shop.log().contains("saved"));
        sim.runFor(Duration.ofMillis(10));
        shop.kill();
        fail(sim, List.of("provider"), List.of("refund"));
    }

    @Test
    void request_to_a_stub_and_the_end_of_the_work_have_their_lines() {
        assertThat(report("crashAfterCharge")).isEqualTo("""
                The operation's writes to provider:
                thread "main" of shop called provider at WrongCommitsTest in crashAfterCharge
                POST /charges user-1
                The last write that names the operation:
                thread "main" of shop committed at Jdbc in sql (called from WrongCommitsTest in crashAfterCharge)
                insert into payment values ('user-1')
                a fault interrupted that thread at WrongCommitsTest in crashAfterCharge
                """);
    }

    /** Both clients overwrite each of two tickets. The second update of a ticket waits for the commit of the first. */
    private static void editTickets(Sim sim, String wrongColumn) {
        Postgres.on(sim, "db", Schema.sql("""
                create table ticket (id text, changed timestamp, doc jsonb, owner text);
                insert into ticket values ('user-0', now(), '{}', ''), ('user-1', now(), '{}', '')"""));
        sim.clients(2, client -> {
            Connection connection = Jdbc.connect();
            connection.setAutoCommit(false);
            for (String id : List.of("user-0", "user-1")) {
                sql(connection, "select changed, doc, owner from ticket where id = ?", id);
                Thread.sleep(100);
                String update =
                        "update ticket set changed = '2026-02-03 04:05:06', doc = ?::jsonb, owner = '' where id = ?";
                sql(connection, update, "{\"note\": " + client.id() + "}", id);
                Thread.sleep(100);
                connection.commit();
                Thread.sleep(1_000 - System.currentTimeMillis() % 1_000);
            }
        });
        sim.run();
        var row =
                new RowChange("ticket", wrongColumn, "ticket." + wrongColumn, ImmutableMap.of(), "<a>".repeat(30), "b");
        fail(sim, List.of("ticket"), List.of(), row);
    }

    static void loseNote(Sim sim) {
        editTickets(sim, "doc/note");
    }

    static void loseOwner(Sim sim) {
        editTickets(sim, "owner");
    }

    @Test
    void anomaly_names_the_row_and_the_column_of_the_finding() {
        assertThat(Patterns.of(run("loseNote")).get(0).summary())
                .startsWith("Lost update of ticket.doc where id = user-1:");
        assertThat(Patterns.of(run("loseOwner"))).isEmpty();
    }

    @Test
    void page_has_tables_of_the_whole_values_and_of_both_transactions() {
        Chronicle run = run("loseNote");
        Page page = new Page("title", "", run);
        page.withFindings(WrongCommits.sections(run, true), Optional.empty());

        assertThat(page.html())
                .containsSubsequence(
                        "The data is wrong.",
                        "<table class=\"rows\">",
                        "ticket.doc/note",
                        "&lt;a&gt;".repeat(30) + "</code></td>",
                        "<table class=\"sides\">");
    }

    static void refundByKey(Sim sim) {
        Postgres.on(sim, "db", SCHEMA);
        for (int key : List.of(7, 17)) {
            sim.call(() -> sql(Jdbc.connect(), "insert into refund values (?)", key));
        }
        fail(sim, List.of("refund"), List.of());
    }

    @Test
    void match_of_a_short_key_is_marked_as_uncertain() {
        assertThat(report("refundByKey"))
                .contains("possibly by chance", "values (7)")
                .doesNotContain("17");
    }
}
