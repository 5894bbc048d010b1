package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an ambiguous record is an error only if the verdict depends on it. */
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "attempt":1     | "status":"fine"      | 2 | register
        "attempt":1     | "ok":true,"error":{} | 2 | register
        "attempt":1     | "error":""           | 2 | register
        "status":"fine" | "status":"fine"      | 1 | register
        "status":"fine" | "status":"fine"      | 1 | register --level sequential
        """)
    void record_that_may_hide_a_violation_is_an_error(String usual, String ofSecondWrite, int line, String model)
            throws IOException {
        assertThat(check(history(usual, ofSecondWrite, 1), "--model " + model)).isEqualTo(2);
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
    @CsvSource({"1, 0", "7, 2"})
    void transactions_are_checked_under_both_readings(int read, int exitCode) throws IOException {
        String history = """
                {"op":"txn","input":[["w",1,1]],"output":[["w",1,1]],"call":1,"return":2}
                {"op":"txn","input":[["r",1,null]],"output":[["r",1,%s]],"call":3,"return":4,"status":"fine"}
                """;
        assertThat(check(history.formatted(read), "--model rw-register")).isEqualTo(exitCode);
    }

    private static String history(String usual, String ofSecondWrite, int read) {
        return """
                {"op":"write","value":1,"call":1,"return":2,%1$s}
                {"op":"write","value":2,"call":3,"return":4,%2$s}
                {"op":"read","value":%3$s,"call":5,"return":6,%1$s}
                """.formatted(usual, ofSecondWrite, read);
    }
}
