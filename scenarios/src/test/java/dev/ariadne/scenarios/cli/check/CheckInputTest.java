package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code ariadne check} on histories with implicit keys, missing fields or named clients. */
class CheckInputTest {
    @TempDir
    private Path directory;

    private String output = "";

    private int check(String history, String options) throws IOException {
        Path file = Files.writeString(directory.resolve("history"), history);
        List<String> arguments = new ArrayList<>(List.of("check", file.toString()));
        arguments.addAll(List.of(options.split(" ")));
        StringWriter out = new StringWriter();
        int exitCode = Console.run(out, out, arguments);
        output = out.toString();
        return exitCode;
    }

    private static String operation(String process, String function, String input, String output) {
        return "{:process %1$s :type :invoke :f :%2$s :value %3$s}\n{:process %1$s :type :ok :f :%2$s :value %4$s}\n"
                .formatted(process, function, input, output);
    }

    private static String operation(String function, String value) {
        return operation("0", function, value, value);
    }

    @Test
    void keys_are_inferred_from_compare_and_set() throws IOException {
        String history = operation("write", "[:a 1]") + operation("write", "[:b 2]") + operation("cas", "[:a [1 5]]");
        assertThat(check(history, "--model cas-register")).isZero();
        assertThat(output).contains("partitions 2", "keys were inferred");
        assertThat(check(history + operation("cas", "[:b [1 5]]"), "--model cas-register"))
                .isEqualTo(1);
        assertThat(output).startsWith("not linearizable, key :b");
        assertThat(check(history, "--model cas-register --no-independent")).isEqualTo(1);
    }

    @Test
    void keys_are_inferred_when_reads_name_their_key_only_in_the_response() throws IOException {
        String history = operation("write", "[0 1]")
                + operation("cas", "[0 [1 2]]")
                + operation("write", "[1 7]")
                + operation("1", "read", "nil", "[0 2]");
        assertThat(check(history, "--model cas-register")).isZero();
        assertThat(output).contains("keys were inferred");
    }

    @Test
    void register_that_holds_pairs_is_not_split_into_keys() throws IOException {
        String rest = operation("cas", "[[1 2] [3 4]]") + operation("1", "read", "nil", "[3 4]");
        assertThat(check(operation("cas", "[nil [1 2]]") + rest, "--model cas-register"))
                .isZero();
        assertThat(output).contains("partitions 1", "warning: all values are pairs");
        assertThat(check(operation("cas", "[0 [1 2]]") + rest, "--model cas-register --initial 0"))
                .isZero();
        assertThat(output).contains("partitions 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"list-append", "rw-register", "register", "bank"})
    void missing_invocations_are_reported(String model) throws IOException {
        for (String history : List.of(
                "{:process 4 :type :ok :value [[:r :x nil]]}",
                "{:process :a :type :ok :f :read :value 1}",
                "{\"process\":4,\"type\":\"fail\",\"value\":1}")) {
            assertThat(check(history, "--model " + model)).isEqualTo(2);
            assertThat(output).hasLineCount(1).contains("history:1:1: ", "the invocations are missing");
        }
    }

    @Test
    void function_may_be_omitted_from_transactions_and_completions() throws IOException {
        String transaction = operation(":a", "txn", "[[:r :x nil]]", "[[:r :x []]]");
        assertThat(check(transaction.replace(":f :txn", ""), "--model list-append"))
                .isZero();
        String write = operation("write", "1");
        assertThat(check(write.replace(":ok :f :write", ":ok") + CheckFixture.READ_OF_ONE, "--model register"))
                .isZero();
        assertThat(check(write.replace(":f :write", ""), "--model register")).isEqualTo(2);
        assertThat(output).contains("the invocation has no :f");
    }

    @Test
    void client_names_appear_in_text_json_and_html() throws IOException {
        String ann = "\"ann\"";
        String bob = "\"bob\"";
        assertNamed(
                operation(ann, "txn", "[[:append :x 1]]", "[[:append :x 1]]")
                        + operation(bob, "txn", "[[:r :x nil]]", "[[:r :x []]]")
                        + operation(ann, "txn", "[[:r :x nil]]", "[[:r :x [1]]]"),
                "list-append");
        assertNamed(
                operation(ann, "txn", "[[:w :x 1]]", "[[:w :x 1]]")
                        + operation(bob, "txn", "[[:r :x nil]]", "[[:r :x nil]]"),
                "rw-register");
        assertNamed(operation(ann, "write", "1", "1") + operation(bob, "read", "nil", "2"), "register");
    }

    private void assertNamed(String history, String model) throws IOException {
        Path json = directory.resolve("report.json");
        Path html = directory.resolve("report.html");
        assertThat(check(history, "--model " + model + " --json " + json + " --html " + html))
                .isEqualTo(1);
        assertThat(output).contains("process \"bob\"").doesNotContain("process -");
        assertThat(json).content().containsPattern("\"process\": ?\"bob\"");
        assertThat(html).content().contains("bob").doesNotContain("process -");
    }

    @Test
    void client_names_appear_in_weaker_levels_and_workloads() throws IOException {
        assertThat(check(operation(":bob", "read", "nil", "2"), "--model register --level sequential"))
                .isEqualTo(1);
        assertThat(output).contains("process :bob");
        assertThat(check(operation(":bob", "read", "nil", "{0 5, 1 4}"), "--model bank --total 10"))
                .isEqualTo(1);
        assertThat(output).contains("process :bob");
    }
}
