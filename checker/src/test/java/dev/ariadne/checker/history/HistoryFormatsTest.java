package dev.ariadne.checker.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the encodings and formats in which users save histories. */
class HistoryFormatsTest {
    private static final String EVENTS = """
        {:process 0, :type :invoke, :f :write, :value "é"}
        {:process 0, :type :ok, :f :write, :value "é"}
        {:process 1, :type :invoke, :f :read, :value nil}
        """;

    private static final History HISTORY = JepsenReader.parse("in", EVENTS, false);

    @Test
    void encodings_are_detected() throws IOException {
        String marked = '\ufeff' + EVENTS.replace("\n", "\r\n");
        for (byte[] bytes : List.of(marked.getBytes(UTF_8), marked.getBytes(UTF_16LE), marked.getBytes(UTF_16BE))) {
            assertThat(read(bytes)).isEqualTo(HISTORY);
            assertThat(read(gzip(bytes))).isEqualTo(HISTORY);
        }
    }

    @Test
    void utf_16_without_a_mark_is_rejected() {
        for (byte[] bytes : List.of(EVENTS.getBytes(UTF_16LE), EVENTS.getBytes(UTF_16BE))) {
            assertThatThrownBy(() -> read(bytes)).hasMessageEndingWith("save the file as UTF-8");
        }
    }

    @Test
    void malformed_bytes_in_a_transaction_are_rejected(@TempDir Path folder) throws IOException {
        String events = """
            {:process 0, :type :invoke, :f :txn, :value [[:append "é" 1]]}
            {:process 0, :type :ok, :f :txn, :value [[:append "é" 1]]}
            """;
        Path file = Files.writeString(folder.resolve("history.edn"), events, ISO_8859_1);
        assertThatThrownBy(() -> TransactionReader.read(file, ObjectKind.LIST_APPEND))
                .hasMessageEndingWith(":1:56: byte 0xe9 is not UTF-8 here; save the file as UTF-8");
    }

    @Test
    void binary_files_are_rejected_with_a_remedy() {
        assertThatThrownBy(() -> read("JEPSEN\0\0".getBytes(UTF_8))).hasMessageContaining("give history.edn");
        assertThatThrownBy(() -> read("PK\3\4....".getBytes(UTF_8))).hasMessageContaining("with zip; unpack it");
    }

    @Test
    void reads_jepsen_text_format() {
        String lines = """
            0\t:invoke\t:write\t"é"
            0\t:ok\t:write\t"é"\t{:type :slow
              and more of that}
            1\t:invoke\t:read\tnil
            """;
        assertThat(JepsenReader.parse("in", lines, false)).isEqualTo(HISTORY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jepsen.util: ", "jepsen.util - ", "jepsen.print: ", "jepsen.util "})
    void reads_events_from_a_jepsen_log(String logger) {
        String log = """
            2026-01-02 03:04:05,678{GMT}\tINFO\t[main] jepsen.core: Test "version", 1 :invoke
            2026-01-02 03:04:05,678{GMT}\tINFO\t[worker 0] @0\t:invoke\t:write\t"é"
            2026-01-02 03:04:05,678{GMT}\tINFO\t[nemesis] @:nemesis\t:info\t:start\tnil
            \tat something.that.Failed(in several "lines)
            2026-01-02 03:04:05,678{GMT}\tINFO\t[worker 0] @0\t:ok\t:write\t"é"
            2026-01-02 03:04:05,678{GMT}\tINFO\t[worker 0] @something else
            2026-01-02 03:04:05,678{GMT}\tINFO\t[worker 1] @1\t:invoke\t:read\tnil
            """;
        History history = JepsenReader.parse("in", log.replace("@", logger), false);
        assertThat(history.operations()).hasSize(2);
        assertThat(history.operations().get(0).output()).isEqualTo("é");
    }

    @Test
    void first_event_of_a_log_may_follow_a_long_set_up() throws IOException {
        String log = "2026-01-02 03:04:05,678{GMT}\tINFO\t[main] jepsen.db: Installing\n".repeat(2_000)
                + "INFO [jepsen worker 0] jepsen.print: 0\t:invoke\t:write\t1\n";
        assertThat(read(log.getBytes(UTF_8)).operations()).hasSize(1);
    }

    @Test
    void finds_the_history_in_a_store_directory(@TempDir Path store) throws IOException {
        assertThatThrownBy(() -> JepsenReader.read(store, false)).hasMessageContaining("has no history.edn");
        Files.createDirectory(store.resolve("latest"));
        Files.writeString(store.resolve("latest/history.edn"), EVENTS);
        assertThat(JepsenReader.read(store, false)).isEqualTo(HISTORY);
    }

    @Test
    void a_record_may_hold_call_and_return() {
        String porcupine = """
            [{"ClientId":0,"Input":{"Op":"Put","Key":"a","Value":"1"},"Call":10,"Output":{"Value":""},"Return":30},
             {"ClientId":1,"Input":{"Op":"Get","Key":"a"},"Call":20,"Output":{"Value":"1"},"Return":40},
             {"ClientId":1,"Input":{"Op":"Put","Key":"a","Value":"2"},"Call":40,"Return":0}]
            """;
        List<Operation> operations = JepsenReader.parse("in", porcupine, true).operations();
        assertThat(operations).extracting(Operation::function).containsExactly("put", "get", "put");
        assertThat(operations).extracting(Operation::key).containsOnly("a");
        assertThat(operations).extracting(Operation::input).containsExactly("1", null, "2");
        assertThat(operations.get(1).output()).isEqualTo("1");
        assertThat(operations.get(2).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(operations.get(0).deadline())
                .isGreaterThan(operations.get(1).invoked().event());
    }

    @Test
    void operations_with_equal_timestamps_overlap() throws IOException {
        String shuffled = """
            {"process":0,"type":"ok","f":"write","value":1,"time":5}
            {"process":1,"type":"ok","f":"read","value":1,"time":6}
            {"process":1,"type":"invoke","f":"read","value":null,"time":5}
            {"process":0,"type":"invoke","f":"write","value":1,"time":5}
            """;
        History history = JepsenReader.record("in", new ByteArrayInputStream(shuffled.getBytes(UTF_8)), false, true)
                .history();
        Operation write = history.operations().get(0);
        Operation read = history.operations().get(1);
        assertThat(write.function()).isEqualTo("write");
        assertThat(write.deadline()).isBetween(read.invoked().event(), read.deadline());
    }

    @Test
    void clients_may_have_names() {
        String named = EVENTS.replace(":process 0", ":process :a").replace(":process 1", ":process \"b c\"");
        History history = JepsenReader.parse("in", named + "{:process :logger :type :info :f :start}", false);
        assertThat(history.operations()).extracting(Operation::client).containsExactly(":a", "\"b c\"");
        assertThat(history.operations()).extracting(Operation::process).doesNotHaveDuplicates();
        assertThat(history.operations().get(0).output()).isEqualTo("é");
    }

    @Test
    void keys_are_inferred_from_reads_of_key_and_nil() {
        String pairs =
                "{:process 0 :type :invoke :f :write :value [0 1]} {:process 0 :type :ok :f :write :value [0 1]}";
        String read = "{:process 0 :type :invoke :f :read :value %s} {:process 0 :type :ok :f :read :value [0 1]}";
        History keyed = JepsenReader.parse("in", pairs + read.formatted("[0 nil]"), false);
        assertThat(KeyedValues.areIn(keyed, null)).isTrue();
        assertThat(KeyedValues.apart(keyed))
                .isEqualTo(JepsenReader.parse("in", pairs + read.formatted("[0 nil]"), true));
        History either = JepsenReader.parse("in", pairs + read.formatted("nil"), false);
        assertThat(KeyedValues.areIn(either, null)).isFalse();
        assertThat(KeyedValues.mayBeIn(either)).isTrue();
        assertThat(KeyedValues.apart(either)).isEqualTo(KeyedValues.apart(keyed));
    }

    private static History read(byte[] bytes) throws IOException {
        return JepsenReader.read("in", new ByteArrayInputStream(bytes), false);
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void every_line_end_ends_events_and_comments_and_counts_as_one_line(String end) {
        String lines = "@0\t:invoke\t:write\t\"é\"\n@0\t:ok\t:write\t\"é\"\n@1\t:invoke\t:read\tnil\n";
        for (String text : List.of(
                lines.replace("@", ""), lines.replace("@", "INFO jepsen.util - "), EVENTS.replace("\n", " ; note\n"))) {
            assertThat(JepsenReader.parse("in", text.replace("\n", end), false)).isEqualTo(HISTORY);
        }
        assertThatThrownBy(() -> JepsenReader.parse("in", "0 :invoke :read nil" + end + end + "what", false))
                .hasMessageStartingWith("in:3:1:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 :ok :write 1 2",
                "1\t:invoke\t:write\tx\t2",
                "0\t:ok\t:write\t1\t1\t:invoke\t:read\tnil",
                "0 :info :write 1 :timeout\u20281 :invoke :read nil",
                "0 :info :write 1 :timeout\nand more 1 :invoke :read nil",
                "0 :info :write 1 :timeout\n1 :invok :read nil"
            })
    void text_that_may_be_a_value_or_an_event_is_never_skipped(String rest) {
        assertThatThrownBy(() -> JepsenReader.parse("in", "0 :invoke :write 1\n" + rest, false))
                .hasMessageStartingWith("in:" + (1 + rest.lines().count()) + ":");
    }

    @Test
    void error_message_may_quote_an_operation() {
        String lines = "0 :invoke :write 1\n0 :info :write 1 timeout in {:process 0 :type :invoke :f :write}\n";
        assertThat(JepsenReader.parse("in", lines, false).operations()).hasSize(1);
    }
}
