package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a verdict says how much it has checked. */
class CheckCountsTest extends CheckFixture {
    private static final String STALE_READ = """
            {"client":0,"op":"write","input":1,"call":1,"return":2,"error":"@"}
            {"client":1,"op":"write","input":2,"call":3,"return":4,"error":"@"}
            {"client":2,"op":"read","output":1,"call":5,"return":6,"error":"@"}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        register        | read | 0           | operations   | 0
        register        | read | 7           | operations   | 1
        rw-register     | txn  | [[:r 1 nil]] | transactions | 0
        rw-register     | txn  | [[:r 1 7]]  | transactions | 1
        bank --total 10 | read | {0 10}      | operations   | 0
        """)
    void every_output_has_the_counts(String model, String function, String value, String noun, int exitCode)
            throws IOException {
        StringBuilder history = new StringBuilder();
        for (String type : new String[] {"ok", "fail", "fail", "info", "info", "info"}) {
            String event = "{:process 0 :type :%s :f :" + function + " :value " + value + "}\n";
            history.append(event.formatted("invoke")).append(event.formatted(type));
        }
        Path page = directory.resolve("page.html");
        Path data = directory.resolve("data.json");
        String options = "--model " + model + (model.equals("register") ? " --initial 0" : "");

        assertThat(check(history.toString(), options + " --html %s --json %s", page, data))
                .isEqualTo(exitCode);

        String counts = "6 " + noun + ": 1 succeeded, 2 failed, 3 indeterminate";
        assertThat(out.toString().lines()).contains(counts).noneMatch(line -> line.startsWith("warning"));
        assertThat(page).content().contains(counts);
        assertThat(data).content().contains("\"outcomes\":{\"succeeded\":1,\"failed\":2,\"indeterminate\":3}");
    }

    @Test
    void empty_errors_do_not_hide_a_stale_read() throws IOException {
        assertThat(check(STALE_READ.replace("@", ""), "--model register")).isEqualTo(1);
        assertThat(out.toString()).contains("3 succeeded", "stale read: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --level sequential", " --level causal"})
    void history_without_a_success_exits_with_3(String level) throws IOException {
        assertThat(check(STALE_READ.replace("@", "connection refused"), "--model register" + level))
                .isEqualTo(3);
        assertThat(out.toString())
                .startsWith("unknown")
                .contains(
                        level.isEmpty() ? "no operation succeeded" : "no read succeeded",
                        "3 operations: 0 succeeded, 0 failed, 3 indeterminate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --level sequential", " --level causal"})
    void history_without_a_successful_write_exits_with_3(String level) throws IOException {
        String history = """
                {"client":0,"op":"write","input":1,"call":1,"return":2,"status":"fail"}
                {"client":1,"op":"read","output":0,"call":3,"return":4,"status":"ok"}
                """;
        assertThat(check(history, "--model register --initial 0" + level)).isEqualTo(3);
        assertThat(out.toString()).startsWith("unknown").contains("no write succeeded");
    }

    @Test
    void pass_names_a_function_that_never_changed_the_state() throws IOException {
        String history = """
                {"client":0,"op":"write","input":1,"call":1,"return":2}
                {"client":0,"op":"cas","input":[7,8],"output":false,"call":3,"return":4}
                """;
        assertThat(check(history, "--model cas-register --initial 0")).isZero();
        assertThat(out.toString().lines().filter(line -> line.startsWith("not checked")))
                .containsExactly("not checked: no cas changed the state");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bank --total 10 | transfer | {:from 0 :to 1 :amount 1} | read | {0 10}       | no transfer succeeded
        rw-register     | txn      | [[:w 1 7]]                | txn  | [[:r 1 nil]] | no transaction with a write is known to have committed
        """)
    void pass_of_transactions_says_that_no_write_succeeded(
            String model, String write, String written, String read, String seen, String gap) throws IOException {
        String event = "{:process 0 :type :%s :f :%s :value %s}\n";
        String history = event.formatted("invoke", write, written)
                + event.formatted("fail", write, written)
                + event.formatted("invoke", read, seen)
                + event.formatted("ok", read, seen);
        assertThat(check(history, "--model " + model)).isZero();
        assertThat(out.toString().lines()).contains("not checked: " + gap);
    }

    @Test
    void reports_do_not_call_a_history_without_a_success_linearizable() throws IOException {
        Path page = directory.resolve("page.html");
        Path data = directory.resolve("data.json");
        check(STALE_READ.replace("@", "timeout"), "--model register --html %s --json %s", page, data);
        assertThat(page).content().contains("<h1>Unknown</h1>", "No operation succeeded");
        assertThat(data).content().contains("\"answer\":\"UNKNOWN\"").doesNotContain("LINEARIZABLE");
    }

    @Test
    void history_without_a_successful_read_is_unknown() throws IOException {
        String history = STALE_READ.replaceFirst("@", "").replace("@", "timeout");
        assertThat(check(history, "--model register")).isEqualTo(3);
        String append = "{:process 0 :type :%s :value [[:append :x 1]]}";
        assertThat(check(append.formatted("invoke") + append.formatted("ok"), "--model list-append"))
                .isEqualTo(3);
        assertThat(out.toString()).contains("unknown: no read succeeded", "no committed transaction has a read");
    }
}
