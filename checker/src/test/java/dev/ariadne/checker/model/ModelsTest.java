package dev.ariadne.checker.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import dev.ariadne.checker.edn.EdnParser;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.ModelOptions.FailedCas;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelsTest {
    private static final Pattern OPERATION = Pattern.compile("(\\w+) (.*) (OK|UNKNOWN) (.*)");

    /**
     * Each operation is {@code function input outcome output}. The model must accept the operations in order, and must
     * then reject {@code refused}.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "register | 0 | read nil OK 0, write 1 OK nil, read nil OK 1, read nil OK nil | read nil OK 0",
                "register | nil | read nil OK nil, write nil OK nil | read nil OK 0",
                "cas-register | 0 | cas [0 1] OK [0 1], read nil OK 1, cas [1 2] UNKNOWN nil | read nil OK 1",
                "cas-register | 0 | read nil UNKNOWN nil | cas [1 2] OK [1 2]",
                "mutex | free | acquire nil OK nil, release nil UNKNOWN nil, acquire nil OK nil | acquire nil OK nil",
                "mutex | held | release nil OK nil | release nil OK nil",
                "multi-register | {:x 0 :y 0} | txn [[:write :x 1] [:read :x nil]] OK [[:write :x 1] [:read :x 1]], "
                        + "txn [[:read :y nil]] OK [[:read :y 0]], txn [[:read :x 9]] UNKNOWN nil"
                        + "| txn [[:read :x nil]] OK [[:read :x 0]]",
                "multi-register | nil | txn [[:w :x 1]] OK nil, txn nil OK [[:r :x 1] [:r :y nil]] | txn nil OK [[:r :x 2]]",
                "multi-register | nil | txn [[:read :x nil]] OK nil | txn nil OK [[:read :x 1]]",
                "fifo-queue | nil | enqueue 1 OK 1, enqueue 2 UNKNOWN nil, dequeue nil OK 1, dequeue nil OK 2 | dequeue nil OK 2",
                "fifo-queue | [7 8] | dequeue nil UNKNOWN nil, dequeue nil OK 8, dequeue nil OK nil, dequeue nil UNKNOWN nil | dequeue nil OK 8",
                "fifo-queue | [7 8] | enqueue nil OK 9 | dequeue nil OK 8",
                "fifo-queue | [7] | dequeue nil OK 7 | dequeue nil OK 7",
                "fifo-queue | [7] | enqueue 7 OK nil | dequeue nil OK nil",
                "unordered-queue | nil | enqueue 1 OK 1, enqueue 2 UNKNOWN nil, dequeue nil OK 2, dequeue nil OK 1 | dequeue nil OK 1",
                "unordered-queue | [1 1] | dequeue nil OK 1, dequeue nil OK 1, dequeue nil OK nil | dequeue nil OK 1",
                "unordered-queue | [1 2] | dequeue nil OK 2 | dequeue nil OK nil",
                "unordered-queue | [1 2] | dequeue nil UNKNOWN nil, dequeue nil UNKNOWN nil, dequeue nil OK nil | dequeue nil UNKNOWN nil",
                "unordered-queue | [1 2] | dequeue nil UNKNOWN nil | dequeue nil OK nil",
                "unordered-queue | [1 2] | dequeue nil UNKNOWN nil | dequeue nil OK 1",
                "unordered-queue | [1 2] | dequeue nil UNKNOWN nil | enqueue 3 OK 3",
                "set | nil | add 1 OK 1, add 1 OK nil, add 2 UNKNOWN nil, read nil OK #{1 2}, read nil OK nil | read nil OK #{1}",
                "set | #{1} | read nil OK [1 1], remove 1 OK 1, read nil OK [], remove 1 OK nil | read nil OK [2]",
                "set | [1 2] | add 3 OK true, add 3 OK false, remove 3 OK true, remove 3 OK false | add 2 OK true",
                "set | [1 2] | add true OK true, add true OK true | remove 3 OK true",
                "set | [1 2] | read nil OK [2 1 2] | read nil OK [1 1]",
                "set | [1 2] | read nil UNKNOWN nil | read nil OK [1 2 3]",
                "counter | nil | add 5 OK 5, add -7 UNKNOWN nil, read nil OK -2, read nil OK nil, read nil UNKNOWN nil | read nil OK 5",
                "counter | 9223372036854775807 | add 1 OK nil, read nil OK 9223372036854775808 | read nil OK -9223372036854775808",
                "key-value | nil | write 1 OK 1, read nil OK 1, cas [1 2] OK [1 2] | read nil OK 1",
                "key-value | nil | put nil OK 1, cas nil OK [1 2] | get nil OK 1",
                "register | 0 | write nil OK 3 | read nil OK 0",
                "cas-register | 0 | cas nil OK [0 1], cas [0 2] OK false | cas [1 2] OK false",
                "append-kv | nil | get nil OK nil, append nil OK \"a\" | get nil OK nil",
                "append-kv | nil | append \"a\" OK nil, append \"b\" UNKNOWN nil, get nil OK \"ab\", put \"c\" OK nil "
                        + "| get nil OK \"ab\"",
                "key-value | nil | get nil OK nil, put \"a\" OK nil, get nil OK \"a\" | get nil OK nil",
                "key-value | nil | delete nil OK false, put \"a\" OK nil, delete nil OK true | delete nil OK true",
                "key-value | \"a\" | delete nil OK nil, delete nil UNKNOWN nil | get nil OK \"a\"",
                "key-value | \"a\" | cas [\"a\" \"b\"] OK true, cas [\"b\" \"c\"] OK [\"b\" \"c\"], get nil OK \"c\" "
                        + "| cas [\"c\" \"d\"] OK false",
                "key-value | nil | cas [nil \"a\"] OK true, cas [nil \"b\"] OK false, cas [nil \"b\"] OK [false \"a\"] "
                        + "| cas [nil \"b\"] OK true",
                "key-value | nil | cas [\"a\" \"b\"] OK [false nil] | cas [\"a\" \"b\"] OK [\"a\" \"b\"]",
                "key-value | nil | cas [\"a\" \"b\"] OK false | cas [\"a\" \"b\"] UNKNOWN nil",
                "key-value | \"a\" | cas [\"a\" \"b\"] UNKNOWN nil, get nil OK \"b\" | cas [\"a\" \"b\"] OK [false \"c\"]",
            })
    void models_accept_and_reject_the_expected_operations(String name, String initial, String allowed, String refused) {
        allowsThenRefuses(Models.named(name, edn(initial)), allowed, refused);
    }

    private static <S> void allowsThenRefuses(Model<S> model, String allowed, String refused) {
        S state = model.initial();
        for (String each : Splitter.on(Pattern.compile(", (?=[a-z]+ )")).split(allowed)) {
            Operation operation = operation(each);
            S next = model.step(state, operation);
            assertThat(next).as(each).isNotNull();
            assertThat(model.readOnly(operation) && !next.equals(state)).isFalse();
            state = next;
        }
        assertThat(model.step(state, operation(refused))).as(refused).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "register | cas [0 1] OK nil | no function :cas in this model, which has read, write; :cas is supported by cas-register and key-value",
                "cas-register | cas 1 OK nil | :cas requires a pair, not 1",
                "cas-register | add 1 OK nil | no function :add in this model, which has read, write, cas; :add is supported by set and counter",
                "mutex | lock nil OK nil | no function :lock in this model, which has acquire, release",
                "multi-register | txn 1 OK 1 | :txn requires a list of steps, not 1",
                "multi-register | txn [[:add :x 1]] UNKNOWN nil | :txn requires steps [:read k v] or [:write k v], not [:add :x 1]",
                "multi-register | write 1 OK nil | no function :write in this model, which has txn; :write is supported by register and cas-register",
                "fifo-queue | enqueue nil OK nil | :enqueue requires a value, not nil",
                "fifo-queue | push 1 OK nil | no function :push in this model, which has enqueue, dequeue",
                "unordered-queue | push 1 OK nil | no function :push in this model, which has enqueue, dequeue",
                "set | add nil OK nil | :add requires a value, not nil",
                "set | read nil OK 1 | :read requires a set or a list as its output, not 1",
                "set | pop nil OK 1 | no function :pop in this model, which has add, remove, read",
                "counter | add \"1\" OK nil | :add requires an integer, not \"1\"",
                "counter | read nil OK 1.5 | :read requires an integer, not 1.5",
                "counter | sub 1 OK nil | no function :sub in this model, which has add, read",
                "append-kv | append 1 OK nil | :append requires a string, not 1",
                "append-kv | get nil OK 1 | :get requires a string, not 1",
                "append-kv | cas nil OK nil | no function :cas in this model, which has put, append, get; :cas is supported by cas-register and key-value",
                "key-value | put nil OK nil | :put requires a value, not nil",
                "key-value | cas [\"a\" nil] OK false | :cas requires a value, not nil",
                "key-value | cas [\"a\" \"b\"] OK nil | :cas requires true, false, [false actual] or its input as its output, not nil",
                "key-value | add 1 OK nil | no function :add in this model, which has put, get, delete, cas, range; :add is supported by set and counter",
            })
    void unsupported_operation_is_rejected_with_a_message(String name, String operation, String message) {
        assertThatThrownBy(() -> step(Models.named(name, null), operation))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("event 0 of process 3: " + message);
    }

    private static Object step(Model<?> model, String operation) {
        return step(model, operation(operation));
    }

    private static <S> S step(Model<S> model, Operation operation) {
        return model.step(model.initial(), operation);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stack | nil | no model 'stack'; there are register, cas-register, multi-register, mutex, "
                        + "fifo-queue, unordered-queue, set, counter, key-value, append-kv",
                "mutex | 1 | the initial state of mutex must be free or held, not 1",
                "multi-register | 1 | the initial state of multi-register must be a map of registers, not 1",
                "multi-register | {:x nil} | the initial state of multi-register must not contain nil: {:x nil}",
                "append-kv | 1 | the initial state of append-kv must be a string, not 1",
                "fifo-queue | 1 | the initial state of fifo-queue must be a list of elements, not 1",
                "unordered-queue | [nil] | the initial state of unordered-queue must be a set or a list of elements, not [nil]",
                "set | 1 | the initial state of set must be a set or a list of elements, not 1",
                "counter | 0.5 | the initial state of counter must be an integer, not 0.5",
            })
    void unknown_model_is_rejected_with_a_message(String name, String initial, String message) {
        assertThatThrownBy(() -> Models.named(name, edn(initial)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    /** Each row has a model and an operation that only one of the options rejects. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "register | 0 | read nil OK nil | ABSENT",
                "cas-register | 0 | read nil OK nil | ABSENT",
                "key-value | 0 | get nil OK nil | ABSENT",
                "append-kv | \"a\" | get nil OK nil | ABSENT",
                "multi-register | {:x 0} | txn nil OK [[:read :x nil]] | ABSENT",
                "set | [0] | read nil OK nil | ABSENT",
                "counter | 1 | read nil OK nil | ABSENT",
                "fifo-queue | [0] | dequeue nil OK nil | ABSENT",
            })
    void nil_read_is_unknown_or_absent_depending_on_the_option(
            String name, String initial, String operation, NilRead refusing) {
        for (NilRead nilRead : List.of(NilRead.UNKNOWN, NilRead.ABSENT)) {
            ModelOptions options = new ModelOptions(FailedCas.IGNORE, nilRead);
            assertThat(step(Models.named(name, edn(initial), options), operation) == null)
                    .isEqualTo(nilRead == refusing);
        }
    }

    @Test
    void unordered_queue_requires_the_dequeued_element() {
        Model<?> model = Models.named("unordered-queue", null, ModelOptions.KNOSSOS);
        assertThatThrownBy(() -> step(model, "dequeue nil OK nil"))
                .hasMessage("event 0 of process 3: :dequeue requires the removed element as its output, not nil");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cas-register", "key-value"})
    void failed_cas_is_an_observation_if_configured(String name) {
        Recorder recorder = new Recorder();
        recorder.complete(recorder.invoke(0, null, "cas", edn("[0 1]"), 0), Outcome.FAIL, null, 0);
        recorder.complete(recorder.invoke(0, null, "read", null, 0), Outcome.FAIL, null, 0);
        recorder.complete(recorder.invoke(0, null, "cas", edn("[0 1]"), 0), Outcome.OK, true, 0);
        recorder.complete(recorder.invoke(0, null, "cas", edn("[0 1]"), 0), Outcome.UNKNOWN, null, 0);
        History history = recorder.history();
        ModelOptions observe = new ModelOptions(FailedCas.OBSERVE, NilRead.ABSENT);
        List<Partition> partitions = Models.named(name, 0L, observe).partitions(history);
        assertThat(partitions).hasSize(1);
        Operation observed = partitions.get(0).operations().get(0);
        assertThat(observed).isEqualTo(history.operations().get(0).ended(Outcome.OK, false));
        assertThat(partitions.get(0).operations().subList(1, 4))
                .isEqualTo(history.operations().subList(1, 4));
        assertThat(step(Models.named(name, 0L, observe), observed)).isNull();
        assertThat(step(Models.named(name, 1L, observe), observed)).isNotNull();
        assertThat(Models.named(name, 0L, ModelOptions.STORE)
                        .partitions(history)
                        .get(0)
                        .operations())
                .isEqualTo(history.operations());
    }

    @Test
    void failed_cas_is_also_an_observation_for_keys_in_a_range() {
        Recorder recorder = new Recorder();
        recorder.complete(recorder.invoke(0, "a", "cas", edn("[0 1]"), 0), Outcome.FAIL, null, 0);
        recorder.complete(recorder.invoke(0, List.of("a", "b"), "range", null, 0), Outcome.OK, List.of(), 0);
        History history = recorder.history();
        ModelOptions observe = new ModelOptions(FailedCas.OBSERVE, NilRead.ABSENT);
        List<Partition> partitions = Models.named("key-value", null, observe).partitions(history);
        assertThat(partitions).hasSize(1);
        assertThat(partitions.get(0).operations())
                .contains(history.operations().get(0).ended(Outcome.OK, false));
    }

    @Test
    void every_name_has_a_model() {
        assertThat(Models.NAMES)
                .allSatisfy(name -> assertThat(Models.named(name, null)).isNotNull());
    }

    private static Operation operation(String text) {
        Matcher part = OPERATION.matcher(text.trim());
        assertThat(part.matches()).as(text).isTrue();
        Recorder recorder = new Recorder();
        recorder.invoke(3, null, part.group(1), edn(part.group(2)), 0);
        recorder.complete(0, Outcome.valueOf(part.group(3)), edn(part.group(4)), 0);
        return recorder.history().operations().get(0);
    }

    private static Object edn(String text) {
        return EdnParser.parseOne("test", text);
    }
}
