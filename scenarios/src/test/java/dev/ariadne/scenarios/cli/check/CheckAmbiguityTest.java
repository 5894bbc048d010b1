package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an ambiguous record causes a warning, and is an error only if a pass would check almost nothing. */
class CheckAmbiguityTest extends CheckFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "code":"a1"     | "code":"a1"     | 2 | 0
        "code":"a1"     | "code":"a1"     | 1 | 1
        "level":"INFO"  | "level":"ERROR" | 2 | 0
        "level":"INFO"  | "level":"ERROR" | 1 | 1
        "status":"ok"   | "status":"busy" | 1 | 0
        "attempt":1     | "status":"fine" | 2 | 0
        "attempt":1     | "status":"fine" | 3 | 1
        """)
    void verdict_has_a_warning(String usual, String ofSecondWrite, int read, int exitCode) throws IOException {
        assertThat(check(history(usual, ofSecondWrite, read), "--model register"))
                .isEqualTo(exitCode);
        assertThat(out.toString()).containsPattern("warning: .*history.edn:[12]:1: ");
    }

    /** The second write may have failed, and the history is then correct. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "status":"busy"      | register
        "status":"busy"      | register --level sequential
        "ok":true,"error":{} | register
        "error":""           | register
        """)
    void record_that_may_hide_a_violation_is_an_error_only_with_the_strict_option(String ofSecondWrite, String model)
            throws IOException {
        String history = history("\"attempt\":1", ofSecondWrite, 1);
        assertThat(check(history, "--model " + model)).isZero();
        assertThat(out.toString()).contains("history.edn:2:1: ", "warning: the history has a violation if");

        assertThat(check(history, "--strict --model " + model)).isEqualTo(2);
        assertThat(err.toString()).startsWith(directory.resolve("history.edn") + ":2:1: ");
    }

    @ParameterizedTest
    @CsvSource({"aborted", "rejected"})
    void write_that_its_client_has_abandoned_may_take_effect(String status) throws IOException {
        String history = """
                {"op":"write","value":1,"call":1,"return":2,"status":"%s"}
                {"op":"read","value":1,"call":3,"return":4,"status":"ok"}
                """.formatted(status);
        assertThat(check(history, "--model register")).isZero();
        assertThat(out.toString()).contains("history.edn:1:1: ", "if the operations with unclear records have failed");
        assertThat(check(history, "--strict --model register")).isEqualTo(2);
    }

    @Test
    void function_without_a_success_keeps_the_verdict() throws IOException {
        String history = """
                {"op":"write","value":1,"call":1,"return":2,"status":"ok"}
                {"op":"cas","value":[1,2],"call":3,"return":4,"status":"busy"}
                {"op":"read","value":1,"call":5,"return":6,"status":"ok"}
                """;
        assertThat(check(history, "--model cas-register")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "1, 1"})
    void strict_option_accepts_clear_records(int read, int exitCode) throws IOException {
        assertThat(check(history("\"error\":\"\"", "\"error\":\"\"", read), "--strict --model register"))
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({
        "fine, fine, 1, register",
        "fine, fine, 1, register --level sequential",
        "fine, ok, 1, register",
        "ok, fine, 3, register"
    })
    void unknown_spelling_of_success_is_an_error(String ofWrites, String ofRead, int line, String model)
            throws IOException {
        String history = """
                {"op":"write","value":1,"call":1,"return":2,"status":"%1$s"}
                {"op":"write","value":2,"call":3,"return":4,"status":"%1$s"}
                {"op":"read","value":1,"call":5,"return":6,"status":"%2$s"}
                {"op":"read","call":0,"return":1,"status":"not_found"}
                """.formatted(ofWrites, ofRead);
        assertThat(check(history, "--model " + model)).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString())
                .startsWith(directory.resolve("history.edn") + ":" + line + ":1: ")
                .contains("the verdict depends on");
    }

    /** Each second record is from a correct system, and would be a violation as a negative result or as a success. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "ok":true    | "op":"cas","value":[1,2],"ok":false
        "ok":true    | "op":"cas","value":[1,2],"ok":false,"output":false
        "attempt":1  | "op":"read","error":"bucket not found"
        "error":null | "op":"write","value":2,"error":""
        """)
    void record_of_an_error_is_indeterminate_with_a_warning(String ofSuccess, String second) throws IOException {
        String history = """
                {"op":"write","value":1,"call":1,"return":2,%1$s}
                {"call":3,"return":4,%2$s}
                {"op":"read","value":1,"call":5,"return":6,%1$s}
                """.formatted(ofSuccess, second);
        assertThat(check(history, "--model cas-register --nil-read absent")).isZero();
        assertThat(out.toString()).containsPattern("warning: .*history.edn:2:1: .* counts as indeterminate");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void false_flag_without_an_error_is_a_false_comparison_unless_a_write_has_it(boolean isOk, int exitCode)
            throws IOException {
        String history = """
                {"op":"write","value":1,"call":1,"return":2,"ok":%s,"error":null}
                {"op":"write","value":1,"call":3,"return":4,"ok":true,"error":null}
                {"op":"cas","value":[1,2],"call":5,"return":6,"ok":false,"error":null}
                """;
        assertThat(check(history.formatted(isOk), "--model cas-register")).isEqualTo(exitCode);
    }

    @Test
    void empty_error_is_a_success_if_a_successful_read_has_it() throws IOException {
        String first = "{\"op\":\"write\",\"value\":0,\"call\":0,\"return\":1}\n";
        assertThat(check(first + history("\"error\":\"\"", "\"error\":\"\"", 1), "--model register"))
                .isEqualTo(1);
    }

    @Test
    void earlier_warning_does_not_hide_an_operation_that_counts_as_indeterminate() throws IOException {
        String history = """
                {"op":"write","value":0,"call":1,"return":2,"level":"ERROR"}
                {"op":"write","value":1,"call":3,"return":4,"status":"ok"}
                {"op":"write","value":2,"call":5,"return":6,"status":"replicated"}
                {"op":"read","value":1,"call":7,"return":8}
                """;
        assertThat(check(history, "--model register")).isZero();
        assertThat(out.toString()).contains("history.edn:1:1: ", "history.edn:3:1: ");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "7, true"})
    void transactions_are_checked_under_both_readings(int read, boolean mayHaveViolation) throws IOException {
        String history = """
                {"op":"txn","input":[["w",1,1]],"output":[["w",1,1]],"call":1,"return":2}
                {"op":"txn","input":[["r",1,null]],"output":[["r",1,%s]],"call":3,"return":4,"status":"fine"}
                """;
        assertThat(check(history.formatted(read), "--model rw-register")).isZero();
        assertThat(out.toString().contains("the history has a violation if")).isEqualTo(mayHaveViolation);
        assertThat(check(history.formatted(read), "--strict --model rw-register"))
                .isEqualTo(2);
    }

    private static String history(String usual, String ofSecondWrite, int read) {
        return """
                {"op":"write","value":1,"call":1,"return":2,%1$s}
                {"op":"write","value":2,"call":3,"return":4,%2$s}
                {"op":"read","value":%3$s,"call":5,"return":6,%1$s}
                """.formatted(usual, ofSecondWrite, read);
    }
}
