package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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

    @ParameterizedTest
    @CsvSource({"true, 1, 2", "true, 3, 0", "false, 1, 0"})
    void false_flag_of_a_cas_may_be_its_result_unless_writes_also_have_it(boolean isOk, int expected, int exitCode)
            throws IOException {
        String history = """
                {"op":"write","value":0,"call":1,"return":2,"ok":%s}
                {"op":"write","value":1,"call":3,"return":4,"ok":true}
                {"op":"cas","value":[%s,2],"call":5,"return":6,"ok":false}
                """;
        assertThat(check(history.formatted(isOk, expected), "--model cas-register"))
                .isEqualTo(exitCode);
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
