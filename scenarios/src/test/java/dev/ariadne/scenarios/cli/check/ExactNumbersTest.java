package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests times and values that a double would round. */
class ExactNumbersTest extends CheckFixture {
    private static final String STALE_READ = """
            {"client":0,"op":"write","value":1,"call":@1,"return":@2}
            {"client":0,"op":"write","value":2,"call":@3,"return":@4}
            {"client":1,"op":"read","value":1,"call":@5,"return":@6}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"1790000000.0000000", "1790000000000000000.", "0.00000000000", "1.00000000000000000000000"})
    void close_times_keep_their_order(String digits) throws IOException {
        assertThat(check(STALE_READ.replace("@", digits), "--model register")).isEqualTo(1);
        assertThat(check(STALE_READ.replace("@5", "@40").replace("@", digits), "--model register"))
                .isZero();
    }

    @Test
    void events_are_sorted_by_their_exact_times() throws IOException {
        String events = """
                {:process 1 :type :invoke :f :read :time @5} {:process 1 :type :ok :f :read :value 1 :time @6}
                {:process 0 :type :invoke :f :write :value 1 :time @1} {:process 0 :type :ok :f :write :value 1 :time @2}
                {:process 0 :type :invoke :f :write :value 2 :time @3} {:process 0 :type :ok :f :write :value 2 :time @4}
                """;
        assertThat(check(events.replace("@", "1790000000.0000000"), "--model register --by-time"))
                .isEqualTo(1);
    }

    @Test
    void dates_and_fractional_seconds_are_sorted_together() throws IOException {
        String events = """
                {:process 1 :type :invoke :f :read :time 1790000002.5} {:process 1 :type :ok :f :read :value @ :time 1790000003.5}
                {:process 0 :type :invoke :f :write :value 1 :time "2026-09-21T14:13:20Z"}
                {:process 0 :type :ok :f :write :value 1 :time "2026-09-21T14:13:21Z"}
                """;
        String options = "--model register --initial 0 --by-time";
        assertThat(check(events.replace("@", "0"), options)).isEqualTo(1);
        assertThat(check(events.replace("@", "1"), options)).isZero();
    }

    @Test
    void call_time_beyond_64_bits_is_rejected() throws IOException {
        assertThat(check(STALE_READ.replace("@", "179000000000000000000"), "--model register"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("the call time must be less than");
    }

    @ParameterizedTest
    @CsvSource({
        "0.10000000000000000001, 0.1, 1",
        "9007199254740993.0, 9007199254740992.0, 1",
        "1e400, 1e500, 1",
        "1e-400, 0.0, 1",
        "0.10000000000000000001, 0.100000000000000000010, 0",
        "0.5, 5e-1, 0"
    })
    void decimal_values_are_compared_exactly(String written, String read, int exitCode) throws IOException {
        String history = """
                {"op":"write","value":%s,"call":1,"return":2}
                {"op":"read","value":%s,"call":3,"return":4}
                """;
        assertThat(check(history.formatted(written, read), "--model register")).isEqualTo(exitCode);
    }
}
