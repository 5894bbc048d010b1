package dev.ariadne.checker.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files with one record for each operation, and the options that describe a file. */
class OperationRecordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put    | "Metadata":{"node":1}                     |                            | OK nil
        put    | "status":"ok","timeout":true              |                            | OK nil
        put    | "status":"fail","error":"full"            |                            | FAIL nil
        put    | "status":"unknown"                        |                            | UNKNOWN nil
        put    | "status":204                              |                            | OK nil
        put    | "status":202                              |                            | UNKNOWN nil
        put    | "status":404                              |                            | FAIL nil
        put    | "status":429                              |                            | FAIL nil
        put    | "status":503                              |                            | UNKNOWN nil
        put    | "error":"","node":1                       |                            | OK nil
        put    | "Error":null                              |                            | OK nil
        put    | "error":{}                                |                            | UNKNOWN nil
        put    | "status":0,"error":"refused"              |                            | UNKNOWN nil
        put    | "output":{"Value":"","Error":"EOF"}       |                            | UNKNOWN nil
        get    | "output":"timeout"                        |                            | OK "timeout"
        get    | "value":"1"                               |                            | OK "1"
        get    | "value":"","output":null                  |                            | OK nil
        get    | "output":{"Value":"1"}                    |                            | OK "1"
        get    | "error":"key not found"                   |                            | UNKNOWN nil
        get    | "status":404,"output":"Not Found"         |                            | OK missing
        get    | "output":{"value":0,"exists":false}       |                            | OK missing
        delete | "status":404                              |                            | OK false
        cas    | "status":200                              |                            | OK true
        cas    | "status":412                              |                            | OK false
        cas    | "status":404                              |                            | OK false
        cas    | "status":"ok","swapped":0                 |                            | OK false
        put    | "node":1                                  | none                       | OK nil
        put    | "ok":false                                | ok ok=true unknown=false   | UNKNOWN nil
        put    | "node":1                                  | why ok=null unknown=*      | OK nil
        put    | "why":"disk full","status":"ok"           | why fail=a,"disk full"     | FAIL nil
        put    | "http":{"code":7}                         | http.code ok=7             | OK nil
        get    | "result":"ok","value":"1"                 | result ok=ok               | OK "1"
        get    | "result":"1"                              | result ok=* unknown=lost   | OK "1"
        get    | "Output":{"Err":"NoKey","Value":""}       | output.err missing=NoKey   | OK missing
        cas    | "status":409                              | status mismatch=409        | OK false
        """)
    void record_has_its_stated_outcome(String function, String members, String option, String expected)
            throws IOException {
        ReadOptions options = option == null ? ReadOptions.DEFAULT : ReadOptions.DEFAULT.outcome(option);
        Operation operation =
                read(record(function, members), options).history().operations().get(0);
        String output = operation.keyWasMissing() ? "missing" : EdnWriter.excerpt(operation.output());
        assertThat(operation.outcome() + " " + output).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        put | "detail":"connection reset"        | --outcome 'detail ok= fail= unknown="connection reset"'
        put | "node":"n1"                        | use --outcome none
        put | "result":"timeout"                 | --outcome 'result ok= fail= unknown=timeout'
        put | "output":false                     | --outcome 'output ok= fail= unknown=false'
        put | "output":{"Err":"Lost"}            | --outcome 'output.Err ok= fail= unknown=Lost'
        put | "status":"aborted"                 | the meaning of "status" = "aborted" is not known
        put | "status":null                      | the meaning of "status" = null is not known
        put | "status":"ok","error":"EOF"        | contradicts "error" = "EOF"
        put | "status":"ok","status":"fail"      | "status" twice
        cas | "status":409                       | the meaning of "status" = 409 is not known
        cas | "status":"ok","matched":false      | no cas has the member "swapped"
        cas | "status":"ok","found":false        | no cas has the member "swapped"
        cas | "result":"conflict"                | must be true or false
        get | "status":"ok","data":"1"           | no get has the member "output", and this one has "data"
        get | "status":"ok","output":{"data":1}  | no get has the member "output", and this one has "output.data"
        get | "result":"ok","value":"1"          | the read has both
        get | "value":"1","found":false          | the read has a value and "found" = false
        """)
    void record_that_would_need_a_guess_is_rejected(String function, String members, String message) {
        assertThatThrownBy(() -> read(record(function, members), ReadOptions.DEFAULT))
                .isInstanceOf(EdnException.class)
                .hasMessageStartingWith("in:2:1: ")
                .hasMessageContaining(message);
    }

    @Test
    void printed_option_has_all_values_of_the_file_and_can_be_used() throws IOException {
        String file = record("put", "\"status\":200")
                + record("put", "\"status\":\"busy, later\"")
                + record("put", "\"status\":429")
                + record("put", "\"status\":302");
        String option = "status ok=200 fail=429 unknown=\"busy, later\",302";
        assertThatThrownBy(() -> read(file, ReadOptions.DEFAULT))
                .hasMessageStartingWith("in:3:1: ")
                .hasMessageContaining("--outcome '" + option + "'");
        assertThat(read(file, ReadOptions.DEFAULT.outcome(option)).history().operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.OK, Outcome.UNKNOWN, Outcome.FAIL, Outcome.UNKNOWN);
        assertThatThrownBy(() -> read(file, ReadOptions.DEFAULT.outcome("status ok=200")))
                .hasMessageStartingWith("in:3:1: the meaning of ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "status",
                "status ok",
                "status good=1",
                "status ok=1 fail=1",
                "status ok=* fail=*",
                "a ok=1 2"
            })
    void malformed_option_is_rejected(String option) {
        assertThatThrownBy(() -> ReadOptions.DEFAULT.outcome(option)).hasMessageStartingWith("--outcome ");
    }

    @Test
    void record_without_the_status_of_other_records_is_rejected() {
        assertThatThrownBy(() ->
                        read(record("get", "\"output\":1") + record("put", "\"status\":200"), ReadOptions.DEFAULT))
                .hasMessageStartingWith("in:2:1: the record has no \"status\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        {"op":"put","value":1,"call":1,"return":2,"status":"ok","node":1}
        {"op":"put","value":2,"call":3,"return":4,"status":"fail","error":"full","node":2}
        """, """
        {:process 0 :type :invoke :f :write :value 1 :node 1} {:process 0 :type :fail :error :full :node 1}
        {:process :nemesis :type :info :f :kill :targets [1]}
        """})
    void unused_member_is_named_once_or_rejected(String file) throws IOException {
        assertThat(read(file, ReadOptions.DEFAULT).remarks()).containsExactly("ignored members: node");
        assertThatThrownBy(() -> read(file, ReadOptions.DEFAULT.strict(true)))
                .hasMessageMatching("in:1:1: the checker does not use .node.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"error\":\"disk\"}", "{\"value\":1,\"status\":\"new\"}", "\"timeout\"", "503"})
    void stored_value_that_resembles_a_response_is_data(String value) throws IOException {
        List<Operation> operations =
                read("""
                {"op":"get","result":@,"call":3,"return":4}
                {"op":"put","value":@,"result":@,"call":1,"return":2}
                """.replace("@", value), ReadOptions.DEFAULT).history().operations();
        assertThat(operations).allMatch(Operation::ok);
        assertThat(operations.get(1).output())
                .isNotNull()
                .isEqualTo(operations.get(0).input());
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "0", "9223372036854775807", "9223372036854776000", "\"0001-01-01T00:00:00Z\""})
    void operation_without_a_return_time_is_indeterminate(String time) throws IOException {
        String record = "{\"op\":\"put\",\"call\":1,\"error\":\"\",\"return\":" + time + "}";
        assertThat(read(record, ReadOptions.DEFAULT).history().operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.UNKNOWN);
    }

    @Test
    void record_of_a_store_needs_a_key_or_a_pair() throws IOException {
        ReadOptions keyed = ReadOptions.DEFAULT.independent(true);
        assertThat(read("{:op :get :input [7 nil] :output [7 1] :call 1 :return 2}", keyed)
                        .history()
                        .operations())
                .extracting(Operation::key, Operation::output)
                .containsExactly(tuple(7L, 1L));
        assertThatThrownBy(() -> read("{:op :get :key nil :output 1 :call 1 :return 2}", keyed))
                .hasMessageContaining("needs a :key");
    }

    @Test
    void success_needs_a_return_time() {
        assertThatThrownBy(() -> read("{\"op\":\"put\",\"call\":1,\"status\":\"ok\"}", ReadOptions.DEFAULT))
                .hasMessageEndingWith("no return time; add \"return\"");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "2.5, 2", "1700000000000000001, 1700000000000000000"})
    void return_must_not_precede_its_call(String call, String end) {
        assertThatThrownBy(() -> read("{:op :put :call %s :return %s}".formatted(call, end), ReadOptions.DEFAULT))
                .hasMessage("in:1:1: an operation that returns at %s, before its call at %s", end, call);
    }

    @Test
    void options_apply_to_events_too() throws IOException {
        String events = """
                {"process":0,"type":"invoke","f":"read"} {"process":0,"type":"ok","code":5}
                {"process":0,"type":"invoke","f":"ping"} {"process":0,"type":"ok","code":0}
                """;
        ReadOptions options = ReadOptions.DEFAULT
                .outcome("code ok=0 missing=5")
                .omit(List.of("ping"))
                .strict(true);
        assertThat(read(events, options).history().operations()).singleElement().matches(Operation::keyWasMissing);
        assertThatThrownBy(() -> read(events.replace("code", "result"), ReadOptions.DEFAULT))
                .hasMessageContaining("the event has \"result\" = 5");
    }

    /** A coarse clock gives many equal times. They must never order the operations of different clients. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void events_have_the_order_of_their_times(boolean isFileOfEvents) throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<int[]> records = new ArrayList<>();
            StringBuilder file = new StringBuilder();
            int[] returned = new int[3];
            for (int i = 0; i < 12; i++) {
                int client = random.nextInt(3);
                // The events of one process cannot overlap, whereas the records of one client can.
                int call = isFileOfEvents ? returned[client] + random.nextInt(2) : random.nextInt(8);
                returned[client] = call + random.nextInt(3);
                records.add(new int[] {client, call, returned[client]});
                String format = isFileOfEvents
                        ? "{:process %2$s :type :ok :time %4$s} {:f :put :value %s :process %s :type :invoke :time %s}"
                        : "{:op :put :value %s :client %s :call %s :return %s}";
                file.append(format.formatted(i, client, call, returned[client]));
            }
            List<Operation> operations = read(file.toString(), ReadOptions.DEFAULT.byTime(true))
                    .history()
                    .operations();
            assertThat(operations).hasSameSizeAs(records);
            for (Operation one : operations) {
                for (Operation other : operations) {
                    int[] first = records.get(Math.toIntExact((Long) one.input()));
                    int[] second = records.get(Math.toIntExact((Long) other.input()));
                    boolean precedes = one.deadline() < other.invoked().event();
                    if (one.process() == other.process()
                            && one.invoked().event() < other.invoked().event()) {
                        assertThat(precedes && first[2] <= second[1])
                                .as("seed %s", seed)
                                .isTrue();
                    } else {
                        assertThat(precedes).as("seed %s", seed).isEqualTo(first[2] < second[1]);
                    }
                }
            }
        }
    }

    /** Returns a record after a line break. */
    private static String record(String function, String members) {
        String input = function.equals("cas") ? "[\"1\",\"2\"]" : function.equals("put") ? "\"1\"" : "null";
        return "\n{\"op\":\"%s\",\"key\":\"x\",\"input\":%s,\"call\":1,\"return\":2,%s}"
                .formatted(function, input, members);
    }

    private static Recording read(String text, ReadOptions options) throws IOException {
        return JepsenReader.record("in", new ByteArrayInputStream(text.getBytes(UTF_8)), options);
    }
}
