package dev.ariadne.checker.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways in which programs record whether an operation succeeded. */
class RecordedOutcomesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"error", "Err", "exception", "errorMessage", "error_code", "ClientError"})
    void empty_error_is_a_success_and_any_other_is_indeterminate(String name) {
        for (String empty : "\"\" null false 0 [] \"None\" \"nil\" \"<nil>\" \"null\" \"OK\"".split(" ", -1)) {
            String member = "\"" + name + "\":" + empty;
            assertThat(read("put", member).outcome()).as(member).isEqualTo(Outcome.OK);
            assertThat(read("get", "\"output\":{\"Value\":\"1\"," + member + "}")
                            .output())
                    .as(member)
                    .isEqualTo("1");
        }
        for (String error : "\"boom\" \"timeout\" true 14 {} [\"boom\"] {\"code\":14} \"超时\"".split(" ", -1)) {
            String member = "\"" + name + "\":" + error;
            assertThat(read("put", member).outcome()).as(member).isEqualTo(Outcome.UNKNOWN);
            assertThat(read("put", "\"output\":{" + member + "}").outcome())
                    .as(member)
                    .isEqualTo(Outcome.UNKNOWN);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put    | "ok":true                                         | OK
        put    | "isSuccess":1                                     | OK
        put    | "status":"COMMITTED"                              | OK
        put    | "status_code":204                                 | OK
        put    | "status":"200 OK"                                 | OK
        put    | "code":0                                          | OK
        put    | "failed":false,"unknown":false,"timeout":false    | OK
        put    | "timeout":5000,"errorCount":2,"state":"leader"    | OK
        put    | "status":0,"ok":true                              | OK
        put    | "result":"503cafe"                                | OK
        put    | "result":17                                       | OK
        put    | "output":{"ok":false,"exists":false,"unknown":false} | OK
        put    | "output":{"ok":false,"exists":false,"unknown":true}  | UNKNOWN
        put    | "ok":false                                        | UNKNOWN
        put    | "success":"False"                                 | UNKNOWN
        put    | "timed_out":true                                  | UNKNOWN
        put    | "outcome":"timeout"                               | UNKNOWN
        put    | "result":"error"                                  | UNKNOWN
        put    | "result":503                                      | UNKNOWN
        put    | "status":503                                      | UNKNOWN
        put    | "status":408                                      | UNKNOWN
        put    | "status":0,"error":"connection refused"           | UNKNOWN
        put    | "status":"failed","error":"read timed out"        | UNKNOWN
        put    | "error":"key not found"                           | UNKNOWN
        put    | "reply":{"result":{"Err":"ErrWrongLeader"}}       | UNKNOWN
        put    | "status":"fail","error":""                        | FAIL
        put    | "type":"fail","error":"not the leader"            | FAIL
        put    | "failed":true                                     | FAIL
        put    | "result":"rolled_back"                            | FAIL
        put    | "status":"fail","aborted":true                    | FAIL
        get    | "status":"aborted"                                | FAIL
        put    | "status":429                                      | FAIL
        put    | "status":"aborted","error":"AbortError"           | UNKNOWN
        get    | "result":"timeout"                                | UNKNOWN
        get    | "ok":false                                        | UNKNOWN
        get    | "error":"leader not found"                        | UNKNOWN
        get    | "found":false,"error":"timeout"                   | UNKNOWN
        put    | "status":"Status.OK"                              | OK
        put    | "code":"StatusCode.DEADLINE_EXCEEDED"             | UNKNOWN
        put    | "status":"NO_CONTENT"                             | OK
        put    | "status":"ok","timeout":1                         | OK
        put    | "ok":true,"last_error":"timeout"                  | OK
        put    | "node_status":"leader"                            | OK
        put    | "error":"%!s(<nil>)"                              | OK
        put    | "exception_type":"NoneType"                       | OK
        put    | "err":"ErrNone"                                   | OK
        put    | "status":"connection_error"                       | UNKNOWN
        put    | "status":"not_leader"                             | UNKNOWN
        put    | "status":"failed","error":"internal error"        | UNKNOWN
        put    | "status":"fail","error":"leadership lost"         | UNKNOWN
        cas    | "ok":false,"error":"timeout"                      | UNKNOWN
        get    | "ok":false,"result":"ConnectionError('refused')"  | UNKNOWN
        put    | "resp_code":503                                   | UNKNOWN
        put    | "ok":true,"errors":2                              | OK
        put    | "invoke":1                                        | OK
        """)
    void members_determine_the_outcome(String function, String members, Outcome outcome) {
        assertThat(read(function, members).outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        get    | "result":"ok","value":"1"                         | "1"
        get    | "result":"ok","output":"1"                        | "1"
        get    | "output":"timeout"                                | "timeout"
        get    | "output":"","error":"key not found"               | nil
        get    | "output":{"Err":"ErrNoKey","Value":""}            | nil
        get    | "exception":"KeyError('x')"                       | nil
        get    | "status":404,"ok":false                           | nil
        get    | "output":{"value":0,"exists":false}               | nil
        get    | "output":{"revision":7}                           | nil
        get    | "output":{"value":{"error":"disk"}}               | {"error" "disk"}
        get    | "output":{"name":"ann"}                           | {"name" "ann"}
        get    | "output":{"header":{"term":2},"value":null}       | nil
        delete | "status":404                                      | false
        cas    | "output":{"ok":false}                             | false
        cas    | "output":{"Succeeded":true}                       | true
        cas    | "ok":false,"error":null                           | false
        cas    | "ok":false,"status":"ok"                          | false
        cas    | "ok":true,"output":false                          | false
        cas    | "swapped":false                                   | false
        get    | "response":"OK","value":"1"                       | "1"
        get    | "res":"ok","value":"1"                            | "1"
        get    | "result":"512"                                    | "512"
        get    | "args":{"consistent":true}                        | nil
        get    | "error":"code = Unknown desc = key not found"     | nil
        delete | "found":false                                     | false
        delete | "found":true                                      | true
        cas    | "output":{"Value":"3","Swapped":false}            | false
        cas    | "swapped":0                                       | false
        cas    | "output":{"Swapped":1}                            | true
        cas    | "status":200,"swapped":"False"                    | false
        cas    | "swapped":true,"conflict":false                   | true
        cas    | "ok":true,"retried":false                         | true
        cas    | "result":"2"                                      | "2"
        cas    | "status":412                                      | false
        cas    | "status":409,"error":"Conflict"                   | false
        get    | "status":404,"error":"failed with status 404"     | nil
        """)
    void successful_operation_has_its_output(String function, String members, String output) {
        Operation operation = read(function, members);
        assertThat(operation.outcome()).isEqualTo(Outcome.OK);
        assertThat(EdnWriter.excerpt(operation.output())).isEqualTo(output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put    | "status":"weird"                                  | UNKNOWN | "status" = "weird"
        put    | "status":""                                       | UNKNOWN | "status" = ""
        put    | "status":"fail","timeout":true                    | FAIL    | "timeout" = true
        put    | "status":3                                        | OK      | "status" = 3
        put    | "ok":null                                         | OK      | "ok" = null
        put    | "timeout":1                                       | OK      | "timeout" = 1
        put    | "error":{"code":0}                                | UNKNOWN | "error" = {"code" 0}
        put    | "error":"n/a"                                     | UNKNOWN | "error" = "n/a"
        put    | "lastError":"boom"                                | OK      | "lastError" = "boom"
        put    | "message":"request timed out"                     | OK      | "message" = "request timed out"
        put    | "meta":{"error":"boom"}                           | OK      | "meta" = {"error" "boom"}
        put    | "output":"ERR read only"                          | OK      | "output" = "ERR read only"
        put    | "ok":false,"error":""                             | UNKNOWN | a failure or an unused field
        put    | "output":{"Value":"","Ok":false}                  | OK      | a failure or an unused field
        put    | "result":false                                    | OK      | "result" = false
        put    | "ok":true,"error":{}                              | UNKNOWN | "ok" = true contradicts "error" = {}
        put    | "status":200,"success":false                      | UNKNOWN | "status" = 200 contradicts "success" = false
        put    | "errors":1                                        | OK      | "errors" = 1
        put    | "grpc_status":14                                  | OK      | "grpc_status" = 14
        put    | "http":503                                        | OK      | "http" = 503
        put    | "cause":"urllib3.exceptions.ReadTimeoutError"     | OK      | "cause" =
        put    | "threw":"boom"                                    | OK      | "threw" = "boom"
        get    | "output":{"ok":false}                             | OK      | a missing key or an error
        get    | "error":"leader of key x not found"               | UNKNOWN | a missing key or an error
        get    | "error":"bucket not found"                        | UNKNOWN | a missing key or an error
        get    | "error":"region for key x not found"              | UNKNOWN | a missing key or an error
        get    | "status":404,"error":"no healthy backend"         | UNKNOWN | or another error
        cas    | "status":409,"error":"the key is locked"          | UNKNOWN | or another error
        put    | "ok":true,"body":{"error":"boom"}                 | OK      | "body" = {"error" "boom"}
        get    | "error":"KeyError('preset')"                      | UNKNOWN | a missing key or an error
        get    | "error":"Keyspace ks does not exist"              | UNKNOWN | a missing key or an error
        cas    | "ok":false                                        | UNKNOWN | a false comparison
        put    | "state":"unknown"                                 | OK      | "state" = "unknown"
        put    | "verdict":"rejected"                              | OK      | "verdict" = "rejected"
        put    | "detail":"connection reset by peer"               | OK      | "detail" = "connection reset by peer"
        put    | "result":{"matched":false}                        | OK      | "matched" = false
        put    | "http":{"body":{"ok":false}}                      | OK      | "http" =
        """)
    void ambiguous_record_has_a_warning_with_its_line_and_member(
            String function, String members, Outcome outcome, String words) {
        Recording recording = readings(record(function, members)).usual();
        assertThat(recording.history().operations().get(0).outcome()).isEqualTo(outcome);
        assertThat(recording.remarks())
                .singleElement()
                .asString()
                .startsWith("warning: in:2:1: ")
                .contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cas    | "status":"ok","output":{"matched":false}          | "matched" = false in this cas may be the result
        cas    | "result":{"matchedCount":0}                       | "matchedCount" = 0 in this cas may be the result
        cas    | "ok":true,"conflict":true                         | add "swapped"
        cas    | "error":"","rows":0                               | add "swapped"
        cas    | "result":0                                        | add "swapped"
        cas    | "result":"conflict"                               | add "swapped"
        cas    | "swapped":"perhaps"                               | "swapped" = "perhaps"
        """)
    void false_comparison_in_an_unknown_member_is_rejected(String function, String members, String words) {
        assertThatThrownBy(() -> read(function, members))
                .isInstanceOf(EdnException.class)
                .hasMessageStartingWith("in:2:1: ")
                .hasMessageContaining(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "value":"pending"                       | "op":"get","value":"","result":"pending"     | "pending"
        "value":"done"                          | "op":"get","value":"","result":"done"        | "done"
        "value":1,"result":"ok"                 | "op":"get","result":500                      | 500
        "value":1,"result":200                  | "op":"get","result":404                      | nil
        "value":1,"resp":200                    | "op":"get","resp":200,"value":1              | 1
        "value":1,"result":"ok"                 | "op":"cas","value":[2,3],"result":false      | false
        "value":1,"res":"ok"                    | "op":"get","res":"ok"                        | nil
        "value":1,"output":{"Found":false}      | "op":"delete","output":{"Found":false}       | nil
        """)
    void earlier_write_shows_which_members_are_data(String write, String later, String output) {
        String records = "{\"op\":\"put\",\"call\":1,\"return\":2,%s} {\"call\":3,\"return\":4,%s}";
        Operation operation = JepsenReader.parse("in", records.formatted(write, later), false)
                .operations()
                .get(1);
        assertThat(operation.outcome()).isEqualTo(Outcome.OK);
        assertThat(EdnWriter.excerpt(operation.output())).isEqualTo(output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "node":"n1"                  | "node":"unknown"
        "state":"leader"             | "state":"unknown"
        "level":"info"               | "level":"info"
        "test":"timeout"             | "test":"timeout"
        "trace_id":"aa"              | "trace_id":"errx"
        "token":"4f"                 | "token":"Err9eOf"
        "url":"/x"                   | "url":"/x?timeout=long"
        "latency":1.5                | "latency":0
        "retry":false                | "retry":true
        "tls":false                  | "tls":false
        "error":null,"sync":false    | "error":null,"sync":true
        "ok":true,"note":""          | "ok":true,"note":"after a timeout"
        "forwarded":false            | "forwarded":true
        "pending":3                  | "pending":1
        "timeout":5                  | "timeout":1
        "status":0                   | "status":0
        "http":443                   | "http":443
        "user":"ann"                 | "user":"geoff"
        "nemesis":"none"             | "nemesis":"connection-reset"
        "limits":{"timeout":true}    | "limits":{"timeout":true}
        "committed":false            | "committed":false
        "code":"a1"                  | "code":"a1"
        "code":17                    | "code":503
        "attempt":1                  | "code":429
        "attempt":1                  | "errors":1
        "level":"INFO"               | "level":"ERROR"
        "fault":"none"               | "fault":"timeout"
        "attempt":1                  | "pending":1
        "attempt":1                  | "timeout":1
        "attempt":1                  | "retry_on_error":true
        "attempt":1                  | "status":0
        "exists":false               | "exists":false
        "timeout":true               | "timeout":true
        "ok":true                    | "ok":true,"timeout":true
        "out":1                      | "out":"2"
        "out":12                     | "out":40
        "reply":"n1"                 | "reply":"n2"
        "response":{"revision":3}    | "response":{"revision":4}
        """)
    void harmless_member_does_not_change_the_history(String usual, String ofSecondWrite) {
        assertThat(staleRead(usual, ofSecondWrite)).isEqualTo(staleRead("\"a\":1", "\"a\":1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "state":""                   | "state":"unknown"
        "verdict":"ok"               | "verdict":"nack"
        "result":"ok"                | "result":"nack"
        "persisted":true             | "persisted":false
        "attempt":1                  | "dropped":true
        "error":"","why":""          | "error":"","why":"EOF"
        """)
    void unknown_member_that_could_state_the_outcome_is_a_warning(String usual, String ofSecondWrite) {
        Readings readings = readings(staleReadRecords(usual, ofSecondWrite));
        assertThat(readings.usual().history().operations()).allMatch(Operation::ok);
        assertThat(readings.usual().remarks()).singleElement().asString().startsWith("warning: in:2:1: the member ");
        assertThat(readings.strict()).isNull();
    }

    @Test
    void varying_flag_whose_name_suggests_no_outcome_is_a_warning() throws IOException {
        Path file = Files.writeString(directory.resolve("history"), """
                {"op":"put","value":1,"call":1,"return":2,"sync":true}
                {"op":"put","value":2,"call":3,"return":4,"sync":false}
                """);
        Recording recording = JepsenReader.record(file, false, false);
        assertThat(recording.history().operations()).allMatch(Operation::ok);
        assertThat(recording.remarks())
                .containsExactly(
                        "warning: " + file + ":1:1: the member \"sync\" = true is ignored, and this put counts as"
                                + " successful; if that member states the outcome, add \"status\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"tls\":true", "\"tls\":false", "\"out\":12"})
    void member_of_all_records_is_not_the_result_of_a_comparison(String member) {
        assertThat(JepsenReader.parse("in", swapAfterRead(member, member), false)
                        .operations())
                .allMatch(Operation::ok);
    }

    @Test
    void flag_that_other_functions_never_set_may_be_the_result_of_a_comparison() {
        String records = swapAfterRead("\"matched\":false", "\"matched\":false");
        assertThatThrownBy(() -> JepsenReader.parse("in", records, false)).hasMessageStartingWith("in:3:1: ");
    }

    @Test
    void read_need_not_be_committed() {
        String records = """
                {"op":"put","value":1,"call":1,"return":2,"committed":true}
                {"op":"put","value":2,"call":3,"return":4,"committed":false}
                {"op":"get","value":1,"call":5,"return":6,"committed":false}
                {"op":"get","value":null,"call":7,"return":8,"committed":false}
                """;
        assertThat(JepsenReader.parse("in", records, false).operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.OK, Outcome.UNKNOWN, Outcome.OK, Outcome.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"status\":\"aborted\"", "\"result\":\"REJECTED\"", "\"is_aborted\":true"})
    void aborted_write_is_indeterminate_but_may_have_failed(String member) {
        Readings readings = readings(record("put", member));
        assertThat(readings.usual().history().operations().get(0).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(readings.warning()).startsWith("in:2:1: ").contains("only the client has given up");
        assertThat(readings.strict().recording().history().operations().get(0).outcome())
                .isEqualTo(Outcome.FAIL);
        assertThat(readings.strict().addsSuccesses()).isFalse();
    }

    @Test
    void failed_read_that_returns_a_written_value_may_have_succeeded() {
        String records = """
                {"op":"put","value":1,"call":1,"return":2}
                {"op":"get","ok":false,"output":1,"call":3,"return":4}
                """;
        Readings readings = readings(records);
        assertThat(readings.usual().history().operations().get(1).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(readings.strict().recording().history().operations()).allMatch(Operation::ok);
        assertThat(readings.strict().doubt()).startsWith("in:2:1: \"ok\" = false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+02:00", "+0200", "+02:00[Europe/Athens]"})
    void time_may_have_the_zone_formats_of_python_and_java(String zone) {
        String record = "{\"op\":\"put\",\"value\":1,\"start\":\"1970-01-01T02:00:01%s\"}".formatted(zone);
        assertThat(JepsenReader.parse("in", record, false)
                        .operations()
                        .get(0)
                        .invoked()
                        .nanos())
                .isEqualTo(1_000_000_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"state\":", "\"phase\":"})
    void state_is_a_status_if_it_also_states_successes(String name) {
        assertThat(staleRead(name + "\"ok\"", name + "\"unknown\"").operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.OK, Outcome.UNKNOWN, Outcome.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"got\":\"1\"", "\"output\":{\"data\":\"1\"}"})
    void value_of_a_read_under_an_unknown_name_is_rejected(String member) {
        String records = """
                {"op":"put","value":"1","call":1,"return":2}
                {"op":"get",%s,"call":3,"return":4}
                """;
        assertThatThrownBy(() -> JepsenReader.parse("in", records.formatted(member), false))
                .hasMessageStartingWith("in:2:1: the read has ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"matched\":false}", "[1,2],\"swapped\":0"})
    void json_event_of_a_swap_must_not_have_a_false_result(String value) {
        String events = events("\"cas\",\"value\":[1,2]", "\"value\":" + value);
        assertThatThrownBy(() -> JepsenReader.parse("in", events, false)).hasMessageStartingWith("in:2:1: ");
    }

    @ParameterizedTest
    @CsvSource({"0.5, 1.5, 2, 2.5", "1.7e15, 1.71e15, 1.72e15, 1.73e15", "8.0e9, 8.5e9, 9.5e9, 9.6e9"})
    void fractional_times_keep_their_order(String call, String end, String laterCall, String laterEnd)
            throws IOException {
        String records = """
                {"op":"put","value":1,"call":%s,"return":%s}
                {"op":"get","value":1,"call":%s,"return":%s}
                """;
        String events = """
                {"process":0,"type":"invoke","f":"put","time":%s} {"process":0,"type":"ok","time":%s}
                {"process":1,"type":"invoke","f":"get","time":%s} {"process":1,"type":"ok","time":%s}
                """;
        for (String text : List.of(records, events)) {
            Path file = Files.writeString(directory.resolve("history"), text.formatted(call, end, laterCall, laterEnd));
            assertThat(JepsenReader.record(file, false, true).history().operations())
                    .extracting(operation ->
                            operation.function() + " " + operation.invoked().event())
                    .containsExactly("put 0", "get 2");
        }
    }

    @Test
    void error_message_in_the_status_of_a_read_is_not_its_value() {
        String records = """
                {"op":"put","value":1,"result":"ok","call":1,"return":2}
                {"op":"get","result":"connection refused","call":3,"return":4}
                """;
        Recording recording = readings(records).usual();
        assertThat(recording.history().operations().get(1).output()).isNull();
        assertThat(recording.remarks().get(0)).startsWith("warning: in:2:1: \"result\" = \"connection refused\"");
    }

    @Test
    void written_history_in_which_a_write_returns_the_previous_map_can_be_read() {
        Recorder recorder = new Recorder();
        Map<String, String> pending = Map.of("status", "pending");
        recorder.complete(recorder.invoke(0, "x", "put", pending, 1), Outcome.OK, null, 2);
        recorder.complete(recorder.invoke(0, "x", "put", Map.of("status", "done"), 3), Outcome.OK, pending, 4);
        String events = JsonLinesWriter.print(recorder.history());
        assertThat(JepsenReader.parse("in", events, false).operations()).allMatch(Operation::ok);
    }

    @Test
    void json_event_of_a_swap_must_not_report_that_it_did_not_swap() {
        String events = events("\"cas\",\"value\":[1,2]", "\"value\":[1,2],\"swapped\":false");
        assertThatThrownBy(() -> JepsenReader.parse("in", events, false))
                .hasMessageStartingWith("in:2:1: an event of type ok also has \"swapped\" = false");
    }

    @Test
    void false_flag_is_an_outcome_if_the_function_also_sets_it() {
        String records = """
                {"op":"put","value":1,"output":{"ok":false},"call":1,"return":2}
                {"op":"put","value":2,"output":{"ok":true},"call":3,"return":4}
                """;
        assertThat(JepsenReader.parse("in", records, false).operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.UNKNOWN, Outcome.OK);
    }

    @Test
    void largest_return_time_means_that_the_operation_never_returned() {
        String record = "{\"op\":\"get\",\"call\":1,\"return\":" + Long.MAX_VALUE + "}";
        assertThat(JepsenReader.parse("in", record, false).operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.UNKNOWN);
    }

    @Test
    void success_without_a_return_time_is_a_warning() {
        assertThat(readings("{\"op\":\"get\",\"call\":1,\"took\":2,\"ok\":true}")
                        .usual()
                        .remarks())
                .containsExactly("warning: in:1:1: the operation has \"ok\" = true but no return time; add \"return\";"
                        + " this get counts as indeterminate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"error\":\"disk\"}", "{\"type\":\"job\",\"ok\":false}", "\"timeout\"", "\"ok\"", "503"})
    void stored_value_that_resembles_an_outcome_is_data(String value) {
        List<Operation> operations =
                JepsenReader.parse("in", """
                {"op":"put","value":@,"result":@,"call":1,"return":2}
                {"op":"get","result":@,"call":3,"return":4}
                """.replace("@", value), false).operations();
        assertThat(operations).allMatch(Operation::ok);
        assertThat(operations.get(1).output())
                .isNotNull()
                .isEqualTo(operations.get(0).input());
    }

    @Test
    void records_in_edn_are_classified_too() {
        String records = "{:op :put :value 1 :call 1 :return 2 :ok? false} {:op :get :call 3 :return 4 :error nil}";
        assertThat(JepsenReader.parse("in", records, false).operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.UNKNOWN, Outcome.OK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"error\":{}",
                "\"error\":\"connection refused\"",
                "\"ok\":false",
                "\"status\":503",
                "\"value\":{\"Err\":\"timeout\"}"
            })
    void error_in_a_json_event_of_type_ok_is_a_warning(String member) {
        Recording recording = readings(events("\"write\",\"value\":1", member)).usual();
        assertThat(recording.history().operations()).allMatch(Operation::ok);
        assertThat(recording.remarks().get(0)).startsWith("warning: in:2:1: an event of type ok also has ");
    }

    @Test
    void remark_in_a_jepsen_event_that_was_converted_to_json_is_a_warning() throws IOException {
        String steps = "\"value\":[[\"w\",1,1]]";
        Path file = Files.writeString(
                directory.resolve("history"), events("\"txn\"," + steps, steps + ",\"error\":\"already-exists\""));
        assertThat(TransactionReader.read(file, ObjectKind.RW_REGISTER).remarks())
                .singleElement()
                .asString()
                .contains("warning: ", "already-exists");
    }

    @Test
    void event_with_an_output_but_no_value_is_not_a_read_of_nil() {
        assertThatThrownBy(() -> JepsenReader.parse("in", events("\"read\"", "\"result\":1"), false))
                .hasMessageStartingWith("in:2:1: the event has \"result\" = 1 but no \"value\"");
    }

    @Test
    void json_event_of_type_ok_may_have_an_empty_error_or_explain_its_result() {
        for (String events : List.of(
                events("\"write\",\"value\":1", "\"error\":\"\",\"status\":\"follower\""),
                events("\"read\"", "\"error\":\"key not found\""),
                events("\"read\"", "\"result\":\"ok\""),
                events("\"read\"", "\"value\":1,\"committed\":false,\"pending\":1"),
                events("\"cas\",\"value\":[1,2]", "\"value\":[false,3],\"ok\":false"),
                events("\"cas\",\"value\":[1,2]", "\"value\":false,\"ok\":false"))) {
            assertThat(JepsenReader.parse("in", events, false).operations()).allMatch(Operation::ok);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{:process 0 :type :invoke :value [[:w 1 1]]}\n{:process 0 :type :ok :value [[:w 1 1]] :exception :slow}",
                "0\t:invoke\t:txn\t[[:w 1 1]]\n0\t:ok\t:txn\t[[:w 1 1]]\t:slow"
            })
    void error_in_a_successful_jepsen_event_is_a_warning(String events) throws IOException {
        Path file = Files.writeString(directory.resolve("history"), events);
        assertThat(TransactionReader.read(file, ObjectKind.RW_REGISTER).remarks())
                .singleElement()
                .asString()
                .startsWith("warning: " + file + ":2:1: an event of type ok also has ");
    }

    @Test
    void transaction_readers_reject_an_unclear_commit() throws IOException {
        String steps = "\"value\":[[\"w\",1,1]]";
        Path file = directory.resolve("history");
        Files.writeString(file, events("\"txn\"," + steps, steps + ",\"status\":\"aborted\""));
        assertThatThrownBy(() -> TransactionReader.read(file, ObjectKind.RW_REGISTER))
                .hasMessageContaining(":2:1: an event of type ok also has \"status\"");

        Files.writeString(file, "[[{\"events\":[],\"committed\":\"True\"}]]");
        assertThatThrownBy(() -> TransactionReader.read(file, ObjectKind.RW_REGISTER))
                .hasMessageStartingWith("transaction 1 of session 1 must have \"committed\": true or false");
    }

    private static Operation read(String function, String members) {
        return JepsenReader.parse("in", record(function, members), false)
                .operations()
                .get(0);
    }

    /** Returns a file with one record on its second line. */
    private static String record(String function, String members) {
        String input = function.equals("cas") ? "[\"1\",\"2\"]" : function.equals("put") ? "\"1\"" : "null";
        return "\n{\"op\":\"%s\",\"key\":\"x\",\"input\":%s,\"call\":1,\"return\":2,%s}"
                .formatted(function, input, members);
    }

    private static Readings readings(String text) {
        try {
            return JepsenReader.readings("in", new ByteArrayInputStream(text.getBytes(UTF_8)), false, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static History staleRead(String usual, String ofSecondWrite) {
        return JepsenReader.parse("in", staleReadRecords(usual, ofSecondWrite), false);
    }

    private static String staleReadRecords(String usual, String ofSecondWrite) {
        return """
                {"op":"put","value":"1","call":1,"return":2,%1$s}
                {"op":"put","value":"2","call":3,"return":4,%2$s}
                {"op":"get","value":"1","call":5,"return":6,%1$s}
                """.formatted(usual, ofSecondWrite);
    }

    private static String swapAfterRead(String usual, String ofCas) {
        return """
                {"op":"put","value":1,"call":1,"return":2,%1$s}
                {"op":"get","value":1,"call":3,"return":4,%1$s}
                {"op":"cas","value":[1,2],"call":5,"return":6,%2$s}
                """.formatted(usual, ofCas);
    }

    private static String events(String call, String completion) {
        return "{\"process\":0,\"type\":\"invoke\",\"f\":" + call + "}\n{\"process\":0,\"type\":\"ok\"," + completion
                + "}";
    }
}
