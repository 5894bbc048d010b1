package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import org.junit.jupiter.api.Test;

/** Correct stores have produced these histories. Later versions infer the outcome of an operation from further members. */
class RecordsTest {
    private static final String WRITE = """
            {"client": 1, "op": "write", "input": 1, "call": 1, "return": 2}
            """;

    @Test
    void conflict_of_transactions_is_not_a_false_comparison() {
        assertHolds("cas-register", WRITE + """
                {"client": 2, "op": "cas", "input": [1, 2], "status": 409, "error": "the key is locked by another transaction", "call": 3, "return": 4}
                {"client": 1, "op": "read", "output": 1, "call": 5, "return": 6}
                """);
    }

    @Test
    void write_takes_effect_although_its_client_has_aborted_the_request() {
        assertHolds("register", WRITE + """
                {"client": 2, "op": "write", "input": 2, "status": "aborted", "error": "AbortError: This operation was aborted", "call": 3, "return": 4}
                {"client": 1, "op": "read", "output": 2, "call": 5, "return": 6}
                """);
    }

    @Test
    void status_describes_only_the_request_or_the_promise_of_the_client() {
        assertHolds("register", WRITE + """
                {"client": 2, "op": "write", "input": 2, "status": "aborted", "call": 3, "return": 4}
                {"client": 1, "op": "read", "output": 2, "call": 5, "return": 6}
                {"client": 3, "op": "write", "input": 3, "status": "rejected", "error": "fetch failed", "call": 7, "return": 8}
                {"client": 1, "op": "read", "output": 3, "call": 9, "return": 10}
                """);
    }

    @Test
    void read_fails_because_a_node_lacks_something_other_than_the_key() {
        assertHolds("key-value", """
                {"client": 1, "op": "put", "key": "a", "input": "1", "call": 1, "return": 2}
                {"client": 2, "op": "get", "key": "a", "error": "region for key a not found", "call": 3, "return": 4}
                {"client": 3, "op": "get", "key": "a", "status": 404, "error": "no healthy backend", "call": 3, "return": 4}
                {"client": 1, "op": "get", "key": "a", "output": "1", "call": 5, "return": 6}
                """);
    }

    @Test
    void members_and_values_only_resemble_outcomes() {
        assertHolds("register", """
                {"client": 1, "op": "write", "input": "timeout", "timeout": 1, "errors": 2, "code": 409, "out": 17, "call": 1, "return": 2}
                {"client": 2, "op": "read", "result": "timeout", "state": "follower", "committed": false, "call": 3, "return": 4}
                {"client": 1, "op": "write", "input": "failed", "output": false, "reply": "stored", "call": 5, "return": 6}
                {"client": 2, "op": "read", "result": "failed", "cancelled": false, "call": 7, "return": 8}
                """);
    }

    @Test
    void type_of_an_event_outweighs_the_error_of_an_earlier_attempt() {
        assertHolds("register", """
                {"process": 0, "type": "invoke", "f": "write", "value": 1}
                {"process": 0, "type": "ok", "f": "write", "value": 1, "error": "timeout", "rejected": 2}
                {"process": 1, "type": "invoke", "f": "read"}
                {"process": 1, "type": "ok", "f": "read", "value": 1, "response": "200 OK"}
                """);
    }

    @Test
    void calls_have_whole_times_and_returns_have_fractions() {
        assertHolds("register", """
                {"client": 1, "op": "write", "input": 1, "call": 1700000000, "return": 1700000001}
                {"client": 2, "op": "read", "output": 1, "call": 1700000002, "return": 1700000002.5}
                """);
    }

    @Test
    void history_without_a_success_is_linearizable_by_definition() {
        assertHolds("register", """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :info, :f :write, :value 1}
                """);
    }

    private static void assertHolds(String model, String text) {
        History history = JepsenReader.parse("history", text, false);
        Verdict verdict = LinearizabilityChecker.check(Models.named(model, null), history, Limits.steps(10_000));
        assertThat(verdict.answer()).hasToString("LINEARIZABLE");
    }
}
