package debugging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import planted.SourceLines;
import searching.Launches;

/** Checks {@code -Dsim.print} and {@code -Dsim.log}, as {@code docs/debugging.md} describes them. A replay fails with one line if they change it. */
@Tag("live")
@Tag("rotated")
class PrintTest {
    private final Launches launches = new Launches(Samples.class);

    /** Returns the printed lines of a replay that must fail with its usual report. */
    private List<String> printed(String option) throws IOException {
        assertThat(launches.failures("loses_entries", "seed=1", option))
                .singleElement()
                .asString()
                .startsWith("Assertion failed at " + SourceLines.place(Samples.class, "the assertion"));
        return Files.readAllLines(Path.of("target/sim/debugging.Samples.loses_entries/1.print.txt"));
    }

    @Test
    void expressions_are_printed_at_each_execution_without_changing_the_run() throws IOException {
        String place = SourceLines.place(Ledger.class, "before the hashes");
        String assertion = SourceLines.place(Samples.class, "the assertion");
        List<String> lines = printed("print=" + place
                + " request.amount, total, seen.size(), entry.substring(0, 5), request, receipt.hashCode(); "
                + assertion + " stored");
        assertThat(lines).hasSize(4);
        assertThat(lines.get(0)).matches("0\\.\\d{6} s  server \"main\"  " + place + "  request.amount = 10, .*");
        assertThat(lines.get(2))
                .contains(
                        "request.amount = 30, total = 30, seen.size() = 4, entry.substring(0, 5) = \"entry\", request = 30 EUR");
        assertThat(Launches.find("EUR at (\\d+)", lines.get(0)))
                .as("the machine's clock")
                .isEqualTo(Launches.find(
                        "EUR at (\\d+)", printed("print=" + place + " request").get(0)));
        assertThat(lines.get(3)).startsWith("test  " + assertion + "  stored = \"");
    }

    @Test
    void line_without_expressions_prints_its_local_variables() throws IOException {
        assertThat(printed("print=debugging/" + SourceLines.place(Ledger.class, "before the hashes"))
                        .get(0))
                .contains("this = Ledger{seen=[], audit=", "total=0", "request = 10 EUR", "entry = \"entry 10");
    }

    @Test
    void failed_evaluations_are_printed_and_do_not_reach_the_program() throws IOException {
        assertThat(printed("print=" + SourceLines.place(Ledger.class, "the write")
                                + " missing, entry.charAt(99), audited()")
                        .get(0))
                .contains(
                        "missing = <no variable missing at this line; it has ",
                        "entry.charAt(99) = <threw java.lang.StringIndexOutOfBoundsException",
                        "audited() = <threw java.lang.IllegalStateException: the evaluation would wait for another");
    }

    @Test
    void expression_with_a_side_effect_fails_the_replay() throws IOException {
        assertThat(launches.failures(
                        "loses_entries",
                        "seed=1",
                        "print=" + SourceLines.place(Ledger.class, "the write") + " reset()"))
                .singleElement()
                .asString()
                .startsWith("-Dsim.print or -Dsim.log changed the run of seed 1: its hash is ")
                .hasLineCount(1);
    }

    @Test
    void disabled_log_statements_are_printed_without_changing_the_run() throws IOException {
        List<String> lines = printed("log=debugging");
        assertThat(lines).hasSize(13).noneMatch(line -> line.contains("number") || line.contains("itself"));
        assertThat(lines.get(12)).endsWith("DEBUG large 30");
        assertThat(lines.get(4)).endsWith("DEBUG booking 20 of 30");
        assertThat(lines.get(5)).contains("TRACE guarded 20 EUR");
        assertThat(lines.get(6)).endsWith("FINE total 30");
        assertThat(lines.get(7)).contains("FINER supplied 20 EUR");
    }

    @Test
    void exception_in_a_guarded_block_returns_the_thread_to_the_simulation_and_is_reported() {
        assertThat(launches.failures("throws_in_a_guarded_block", "seed=1", "log=debugging"))
                .singleElement()
                .asString()
                .startsWith("-Dsim.print or -Dsim.log changed the run of seed 1: its hash is ");
    }

    @Test
    void test_without_machines_can_print() throws IOException {
        String place = SourceLines.place(HostSamples.class, "the wait");
        assertThat(new Launches(HostSamples.class).failures("counts", "seed=1", "print=" + place + " round"))
                .isEmpty();
        assertThat(Files.readAllLines(Path.of("target/sim/debugging.HostSamples.counts/1.print.txt")))
                .containsExactly("test  " + place + "  round = 1", "test  " + place + "  round = 2");
    }

    @Test
    void malformed_options_are_reported_in_one_line() {
        Launches host = new Launches(HostSamples.class);
        assertThat(host.failures("counts", "seed=1", "print=Ledger.java request")
                        .get(0))
                .startsWith("-Dsim.print='Ledger.java request': expected a source line such as Ledger.java:21 at ");
        assertThat(host.failures("counts", "seed=1", "print=Ledger.java:3 a + b")
                        .get(0))
                .contains("(operators are not supported) at '+ b'")
                .hasLineCount(1);
        assertThat(host.failures("counts", "seed=1", "log=com.*").get(0)).startsWith("-Dsim.log must list packages");
        assertThat(host.failures("counts", "log=com").get(0)).startsWith("-Dsim.log applies to a replay");
    }

    @Test
    void report_names_the_stops_and_saves_their_commands() throws IOException {
        String write = SourceLines.place(Ledger.class, "the write");
        String report = launches.failures("loses_entries", "seed=1").get(0);
        String stop = Launches.find("Debug:  set -Dsim.stopAt to failure or .*?(a\\d+) \\(" + write + "\\)", report);
        assertThat(Path.of("target/sim/debugging.Samples.loses_entries/1.debug.txt"))
                .content()
                .contains("-Dsim.seed=1 -Dsim.stopAt=" + stop, "-Dsim.seed=1 -Dsim.stopAt=failure");
    }
}
