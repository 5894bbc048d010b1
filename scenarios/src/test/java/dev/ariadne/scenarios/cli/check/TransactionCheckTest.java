package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TransactionCheckTest extends CheckFixture {
    private static final String WRITE_SKEW = """
            {:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:r :y nil]]}
            {:process 1, :type :invoke, :f :txn, :value [[:append :y 1] [:r :x nil]]}
            {:process 0, :type :ok,     :f :txn, :value [[:append :x 1] [:r :y []]]}
            {:process 1, :type :ok,     :f :txn, :value [[:append :y 1] [:r :x []]]}
            """;

    @Test
    void write_skew_exits_with_1_and_explains_each_edge() throws IOException {
        assertThat(check(WRITE_SKEW, "--model list-append")).isEqualTo(1);
        assertThat(out.toString().lines())
                .startsWith(
                        "not strict-serializable: G2-item",
                        "strongest that holds: strong-snapshot-isolation",
                        "model list-append, transactions 2")
                .contains(
                        "  T1 before T2 (rw): T1 read :y as [], without the 1 that T2 appended",
                        "  T2 before T1 (rw): T2 read :x as [], without the 1 that T1 appended");
    }

    @Test
    void cyclic_versions_have_the_name_that_elle_uses() throws IOException {
        String history = """
                {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :x 2]]}
                {:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:w :x 1]]}
                {:process 0, :type :ok,     :f :txn, :value [[:r :x 1] [:w :x 2]]}
                {:process 1, :type :ok,     :f :txn, :value [[:r :x 2] [:w :x 1]]}
                """;
        assertThat(check(history, "--model rw-register")).isEqualTo(1);
        assertThat(out.toString().lines())
                .startsWith("not strict-serializable: cyclic-versions, G1c")
                .contains("  T1 read 2 and then wrote 1, and T2 read 1 and then wrote 2 to :x");
    }

    @Test
    void weaker_level_allows_write_skew() throws IOException {
        assertThat(check(WRITE_SKEW, "--model list-append --level snapshot-isolation"))
                .isZero();
        assertThat(out.toString().lines()).startsWith("snapshot-isolation");
    }

    @Test
    void html_and_json_reports_are_written() throws IOException {
        Path page = directory.resolve("page.html");
        Path data = directory.resolve("data.json");
        check(WRITE_SKEW, "--model list-append --html %s --json %s", page, data);
        assertThat(page).content().contains("<svg", "Not strict-serializable").doesNotContain("http");
        assertThat(data).content().contains("\"valid\":false", "\"type\":\"G2-item\"", "\"from\":\"T1\"");
    }

    @Test
    void backward_times_are_reported_in_every_format_and_can_be_sorted() throws IOException {
        String history = """
                {:process 0, :type :invoke, :f :txn, :time 3, :value [[:r :x nil]]}
                {:process 0, :type :ok,     :f :txn, :time 4, :value [[:r :x []]]}
                {:process 1, :type :invoke, :f :txn, :time 1, :value [[:append :x 1]]}
                {:process 1, :type :ok,     :f :txn, :time 2, :value [[:append :x 1]]}
                """;
        Path page = directory.resolve("page.html");
        Path data = directory.resolve("data.json");
        String warning = "arning: times go back at 2 events";
        assertThat(check(history, "--model list-append --html %s --json %s", page, data))
                .isZero();
        assertThat(out.toString()).contains(warning);
        assertThat(page).content().contains(warning);
        assertThat(data).content().contains(warning);
        assertThat(check(history, "--model list-append --by-time")).isEqualTo(1);
    }

    @Test
    void history_without_a_commit_exits_with_3() throws IOException {
        assertThat(check("", "--model list-append")).isEqualTo(3);
        assertThat(out.toString()).contains("no transaction is committed");
    }

    @Test
    void rejection_names_the_cause_and_the_remedy() throws IOException {
        assertThat(check(WRITE_SKEW, "--model rw-register")).isEqualTo(2);
        assertThat(check(WRITE_SKEW.replace(":y 1", ":x 1"), "--model list-append"))
                .isEqualTo(2);
        assertThat(check(WRITE_SKEW, "--model multi-register")).isEqualTo(2);
        assertThat(check(WRITE_SKEW, "--model register --level serializable")).isEqualTo(2);
        assertThat(check(WRITE_SKEW, "--model list-append --level good")).isEqualTo(2);
        assertThat(err.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith("registers have no :append; use --model list-append for lists"),
                        line -> assertThat(line).endsWith("append each element to a key only once, even when retrying"),
                        line -> assertThat(line).endsWith("use --model list-append"),
                        line -> assertThat(line)
                                .startsWith("--level supports list-append, rw-register, ")
                                .endsWith(", not register serializable"),
                        line -> assertThat(line)
                                .startsWith("no consistency model 'good'; there are read-uncommitted, "));
    }

    @Test
    void bank_workload_checks_the_total() throws IOException {
        String bank = """
                {:process 0, :type :invoke, :f :read}
                {:process 0, :type :ok, :f :read, :value {0 10, 1 10}}
                {:process 0, :type :invoke, :f :read}
                {:process 0, :type :ok, :f :read, :value {0 10, 1 9}}
                """;
        assertThat(check(bank, "--model bank")).isEqualTo(1);
        assertThat(out.toString().lines()).startsWith("not valid: wrong-total 1");
    }
}
