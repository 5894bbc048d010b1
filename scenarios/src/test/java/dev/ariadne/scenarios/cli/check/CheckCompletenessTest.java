package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the command checks every part of a history, or rejects the file. */
class CheckCompletenessTest extends CheckFixture {
    private static final Limits LIMITS = Limits.steps(1_000);

    /** Returns operations that run one after another. Each has a function, a request and a response. */
    private static String history(String... parts) {
        StringBuilder history = new StringBuilder();
        for (int i = 0; i < parts.length; i += 3) {
            String event = "{:process 0 :type :%s :f :%s :value %s}\n";
            history.append(event.formatted("invoke", parts[i], parts[i + 1]));
            history.append(event.formatted("ok", parts[i], parts[i + 2]));
        }
        return history.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "register, write",
        "register --nil-read unknown, write",
        "register --level sequential, write",
        "register --level causal, write",
        "register --initial unknown, write",
        "set, add",
        "set-full, add",
        "counter, add"
    })
    void missing_key_is_a_read_of_an_empty_object(String model, String update) throws IOException {
        String write = "{:op :" + update + " :input 1 :call 3 :return 4 :status 204}";
        String missing = "{:op :read :call %s :return %<s :status 404}";
        assertThat(check(write + missing.formatted(5), "--model " + model)).isEqualTo(1);
        assertThat(check(write + missing.formatted(1), "--model " + model)).isEqualTo(model.equals("set-full") ? 3 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        register                    | write | 1          | read | nil
        register --level sequential | write | 1          | read | nil
        register --initial unknown  | write | 1          | read | nil
        set                         | add   | 1          | read | nil
        counter                     | add   | 1          | read | nil
        multi-register              | txn   | [[:w 0 1]] | txn  | [[:r 0 nil]]
        """)
    void nil_read_needs_an_option_only_if_the_verdict_depends_on_it(
            String model, String update, String value, String read, String nil) throws IOException {
        String seen = model.equals("set") ? "[1]" : value.replace(":w", ":r");
        assertThat(check(history(read, nil, nil, update, value, value), "--model " + model))
                .isZero();

        String lost = history(update, value, value, read, nil, seen, read, nil, nil);
        assertThat(check(lost, "--model " + model)).isEqualTo(2);
        assertThat(err.toString()).contains("--nil-read");
        assertThat(check(lost, "--nil-read absent --model " + model)).isEqualTo(1);
        assertThat(check(lost, "--nil-read unknown --model " + model)).isZero();
        assertThat(check(lost + history(read, nil, seen.replace('1', '7')), "--model " + model))
                .isEqualTo(1);
    }

    @Test
    void error_of_a_read_is_rejected_unless_the_file_has_another_form_for_a_missing_key() throws IOException {
        String lost = """
                {"op":"write","input":1,"call":3,"return":4}
                {"op":"read","output":1,"call":5,"return":6}
                {"op":"read","call":7,"return":8,"error":"E2"}
                """;
        assertThat(check(lost, "--model register")).isEqualTo(2);
        assertThat(err.toString()).contains("history.edn:3:1: ", "--outcome 'error ok=null fail= unknown=E2'");
        assertThat(check(lost, "--model register --outcome %s", "error ok=null missing=E2"))
                .isEqualTo(1);
        assertThat(check(lost, "--model register --outcome %s", "error ok=null unknown=E2"))
                .isZero();
        String empty = "{\"op\":\"read\",\"output\":null,\"call\":1,\"return\":2}";
        assertThat(check(lost + empty, "--model register")).isZero();
    }

    @ParameterizedTest
    @CsvSource({":status :fail, fail=E2", ":status 500, fail= unknown=E2", "'', fail= unknown=E2"})
    void status_does_not_hide_the_error_of_a_read(String status, String suggestion) throws IOException {
        String lost = """
                {:op :write :input 1 :call 1 :return 2 :status :ok}
                {:op :write :input 2 :call 3 :return 4 :status :fail}
                {:op :read :output 1 :call 5 :return 6 :status :ok}
                {:op :read :call 7 :return 8 :error "E2" %s}
                """.formatted(status);
        assertThat(check(lost, "--model register")).isEqualTo(2);
        assertThat(err.toString()).contains("history.edn:4:1: ", "--outcome 'error ok=null " + suggestion + "'");
        assertThat(check(lost, "--model register --outcome %s", "error ok=null missing=E2"))
                .isEqualTo(1);
        assertThat(check(lost, "--model register --outcome %s", "error ok=null " + suggestion))
                .as("the second write has still failed")
                .isZero();
    }

    @Test
    void option_can_name_a_missing_key_in_a_failed_event() throws IOException {
        String lost = history("write", "1", "1", "read", "nil", "1")
                + "{:process 0 :type :invoke :f :read} {:process 0 :type :fail :f :read :error :absent}";
        assertThat(check(lost, "--model register --outcome %s", "error ok=null missing=absent"))
                .isEqualTo(1);
        assertThat(check(lost, "--model register --outcome %s", "error ok=*")).isZero();
    }

    @Test
    void equal_times_do_not_order_records_without_a_client() throws IOException {
        String history = """
                {:op :write :input 1 :call 1 :return 2}
                {:op :write :input 2 :call 3 :return 5}
                {:op :read :output 1 :call 5 :return 6}
                """;
        assertThat(check(history, "--model register")).isZero();
        assertThat(check(history, "--model register --level sequential")).isZero();
    }

    /** Both clients continue at time 2. One client's read misses the append of the given writer. */
    @ParameterizedTest
    @CsvSource({
        "1, 0, strict-serializable, 0",
        "0, 1, strict-serializable, 0",
        "0, 0, strong-session-serializable, 1",
        "1, 1, strong-session-serializable, 1"
    })
    void equal_times_order_only_the_transactions_of_one_client(int writer, int reader, String level, int exitCode)
            throws IOException {
        String records = """
                {:client 0 :op :txn :input [[:append 0 1]] :call 1 :return 2}
                {:client 1 :op :txn :input [[:append 1 1]] :call 1 :return 2}
                {:client 0 :op :txn :output [[:r %s []]] :call 2 :return 3}
                {:client 1 :op :txn :output [[:r %s []]] :call 2 :return 3}
                """.formatted(reader == 0 ? writer : 9, reader == 1 ? writer : 9);
        String events = records.replaceAll(
                "\\{:client (.) :op :txn :\\w+ (.*) :call (.) :return (.)}",
                "{:process $1 :type :ok :value $2 :time $4} {:process $1 :type :invoke :value $2 :time $3}");
        Path file = directory.resolve("history.edn");
        for (boolean byTime : List.of(false, true)) {
            String options = "--model list-append --level " + level + (byTime ? " --by-time" : "");
            assertThat(check(byTime ? events : records, options)).as(options).isEqualTo(exitCode);
            assertThat(IsolationChecker.check(
                                    TransactionReader.read(file, ObjectKind.LIST_APPEND, byTime),
                                    ConsistencyModel.named(level))
                            .decision())
                    .as("Java, %s", options)
                    .isEqualTo(Decision.of(exitCode == 0));
        }
    }

    @ParameterizedTest
    @CsvSource({"rw-register", "multi-register"})
    void record_of_a_transaction_may_have_its_results_in_its_value(String model) throws IOException {
        String history = """
                {:f :txn :value [[:w 0 1]] :call 1 :return 2}
                {:f :txn :value [[:w 0 2]] :call 3 :return 4}
                {:f :txn :value [[:r 0 %s]] :call 5 :return 6}
                """;
        assertThat(check(history.formatted(2), "--model " + model)).isZero();
        assertThat(check(history.formatted(1), "--model " + model)).isEqualTo(1);
    }

    @Test
    void java_has_the_same_results() {
        History lost = JepsenReader.parse("in", history("write", "1", "1", "read", "nil", "nil"), false);
        assertThatThrownBy(() -> LinearizabilityChecker.check(Models.named("register", null), lost, LIMITS))
                .hasMessageContaining("--nil-read");
        History unread = new History(List.of(lost.operations().get(0)));
        assertThat(LinearizabilityChecker.check(Models.register(), unread, LIMITS)
                        .answer())
                .isEqualTo(Answer.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rw-register    | txn  | [[:r 1 nil] [:w 1 5]] | [[:r 1 nil]]            | step 2 is [:w 1 5] in the request, but missing
        rw-register    | txn  | [[:r 1 nil] [:w 1 5]] | [[:r 1 nil] [:w 1 6]]   | step 2
        rw-register    | txn  | [[:r 1 nil]]          | [[:r 1 nil] [:w 1 6]]   | step 2
        rw-register    | txn  | [[:r 1 nil]]          | nil                     | the response has no steps
        list-append    | txn  | [[:r 1 nil]]          | [[:r 2 []]]             | step 1
        list-append    | txn  | [[:r 1 nil]]          | [[:append 1 1]]         | step 1
        multi-register | txn  | [[:r 1 nil] [:w 1 5]] | [[:r 1 nil]]            | step 2
        long-fork      | read | [[:r 1 nil]]          | [[:r 2 nil]]            | step 1
        """)
    void response_must_repeat_its_request(
            String model, String function, String request, String response, String message) throws IOException {
        assertThat(check(history(function, request, response), "--model " + model))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bank           | transfer  | {:amount 1} | {0 1}
        set-full       | broadcast | 1           | [1]
        causal         | write     | 1           | 1
        causal-reverse | write     | 1           | [1]
        long-fork      | write     | [[:w 0 1]]  | [[:r 0 1]]
        """)
    void unknown_function_is_rejected_unless_it_is_omitted(String model, String update, String value, String seen)
            throws IOException {
        String history = history(update, value, value, "read", "nil", seen, "ping", "nil", "nil");
        assertThat(check(history, "--model " + model)).isEqualTo(2);
        assertThat(err.toString()).contains("--omit ping");
        assertThat(check(history, "--omit ping --model " + model)).isZero();
    }

    @Test
    void unused_members_of_transactions_are_named() throws IOException {
        check(history("txn", "[[:r 1 nil]]", "[[:r 1 nil]] :node 1 :error :slow :retry nil"), "--model list-append");
        assertThat(out.toString().lines()).containsOnlyOnce("ignored members: node, error");
    }

    @Test
    void indeterminate_transaction_may_have_its_steps_only_in_its_completion() throws IOException {
        String history = "{:process 1 :type :invoke :value []} {:process 1 :type :info :value [[:append 0 1]]}"
                + history("txn", "[[:r 0 nil]]", "[[:r 0 [1]]]");
        assertThat(check(history, "--model list-append")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"events", "x==1"})
    void key_does_not_make_events_look_like_sessions(String key) throws IOException {
        String steps = "[[:r \"" + key + "\" nil]]";
        assertThat(check("[" + history("txn", steps, steps) + "]", "--model rw-register"))
                .isZero();
    }

    @Test
    void unseen_indeterminate_transactions_do_not_exhaust_the_budget() throws IOException {
        StringBuilder history = new StringBuilder();
        for (int i = 1; i <= 40; i++) {
            history.append("{:process %s :type :invoke :f :txn :value [[:w %<s 1]]}".formatted(i));
        }
        history.append(history("txn", "[[:w 0 1]]", "[[:w 0 1]]", "txn", "[[:r 7 nil]]", "[[:r 7 1]]"));
        assertThat(check(history.toString(), "--model multi-register --budget 1000"))
                .isZero();
        assertThat(check(
                        history + history("txn", "[[:r 0 nil]]", "[[:r 0 2]]"), "--model multi-register --budget 1000"))
                .isEqualTo(1);
    }

    @Test
    void wrong_read_of_a_counter_is_explained_by_its_bounds() throws IOException {
        String history = history("add", "300", "300", "read", "nil", "300", "add", "40", "40", "read", "nil", "380");
        assertThat(check(history, "--model counter")).isEqualTo(1);
        assertThat(out.toString())
                .contains("read -> 380 must return 340. The sum was 300 for", "followed total 40", "add 40")
                .doesNotContain("--initial");
    }
}
