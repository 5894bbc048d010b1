package dev.ariadne.checker.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Scripts;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Anomaly.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the core and the full sentence for a hand-written example of each kind of anomaly. */
class AnomaliesTest {
    private static final Model<?> REGISTER = Models.casRegister(0L);

    @Test
    void a_read_of_a_value_that_another_client_saw_replaced_is_stale() {
        Finding finding = find(REGISTER, """
                0 write 1; 0 ok 1
                1 write 2; 1 ok 2
                2 read; 2 ok 2
                2 read; 2 ok 1
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.STALE_READ);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 2's read -> 1, invoked at event 6, saw 1, although process 1's write 2 had completed at event 3. No operation can have written 1 in between.");
        assertThat(labels(finding.core().operations())).containsExactly("write 2", "read -> 1");
        assertThat(labels(finding.core().suppliers())).containsExactly("write 1");
        assertThat(labels(finding.related())).containsExactly("write 1");
    }

    @Test
    void read_older_than_an_earlier_read_is_stale() {
        Finding finding = find(REGISTER, """
                0 write 1
                1 read; 1 ok 1
                2 read; 2 ok 0
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.STALE_READ);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 2's read -> 0, invoked at event 3, saw 0, although process 1's read -> 1 had completed at event 2. No operation can have written 0 in between.");
    }

    @Test
    void one_read_of_an_older_value_does_not_prove_a_lost_write() {
        Finding finding = find(REGISTER, """
                0 write 1; 0 ok 1
                1 write 2; 1 ok 2
                2 read; 2 ok 1
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.STALE_READ);
        assertThat(finding.anomaly().sentence())
                .endsWith(" No operation ever saw 2, so the history does not show whether that write survived.");
    }

    @Test
    void write_that_stays_invisible_to_several_clients_is_lost() {
        String history = """
                0 write 1; 0 ok 1
                1 write 2; 1 ok 2
                2 read; 2 ok 1
                1 read; 1 ok 1
                """;
        Finding finding = find(REGISTER, history);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.LOST_WRITE);
        assertThat(finding.anomaly().sentence()).endsWith(" No operation ever saw 2.");

        Finding overwritten = find(REGISTER, history + "0 write 3; 0 ok 3; 2 read; 2 ok 3");
        assertThat(overwritten.anomaly().kind()).isEqualTo(Kind.STALE_READ);
    }

    @Test
    void write_that_a_later_update_ignores_is_lost() {
        Finding finding = find(REGISTER, """
                0 write 1; 0 ok 1
                1 write 2; 1 ok 2
                2 cas [1 3]; 2 ok [1 3]
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.LOST_WRITE);
    }

    @Test
    void value_without_a_write_was_never_written() {
        Finding finding = find(REGISTER, """
                0 write 1
                1 read; 1 ok 7
                """);
        assertThat(finding.anomaly())
                .isEqualTo(new Anomaly(
                        Kind.VALUE_NEVER_WRITTEN, "Process 1's read -> 7 saw 7, but no operation writes that value."));
        assertThat(labels(finding.core().operations())).containsExactly("read -> 7");
    }

    @Test
    void a_value_of_a_failed_write_shows_that_it_took_effect() {
        Finding finding = find(REGISTER, """
                0 write 1; 0 fail
                1 read; 1 ok 1
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.FAILED_OPERATION_TOOK_EFFECT);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 1's read -> 1 saw 1, but the only write of that value, process 0's write 1, failed.");
        assertThat(labels(finding.related())).containsExactly("write 1");
    }

    @Test
    void a_value_seen_before_its_write_began_is_from_the_future() {
        Finding finding = find(REGISTER, """
                1 read; 1 ok 1
                0 write 1; 0 ok 1
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.READ_FROM_THE_FUTURE);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 1's read -> 1 saw 1 and completed at event 1, but the first write of that value, process 0's write 1, was not invoked until event 2.");
        assertThat(labels(finding.related())).containsExactly("write 1");
    }

    @Test
    void two_swaps_of_the_same_value_lose_an_update() {
        Finding finding = find(REGISTER, """
                0 cas [0 1]
                1 cas [0 2]
                0 ok [0 1]
                1 ok [0 2]
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.LOST_UPDATE);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 0's cas [0 1] and process 1's cas [0 2] both replaced 0, but that value was not written often enough.");
    }

    @Test
    void a_value_that_comes_back_took_effect_twice() {
        Finding finding = find(REGISTER, """
                0 write 1
                1 read; 1 ok 1
                1 write 2; 1 ok 2
                1 read; 1 ok 1
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.DOUBLE_EFFECT);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 1's read -> 1 saw 1, process 1's write 2 came after it, and then process 1's read -> 1 saw 1"
                                + " again, but that value was written only once, by process 0's write 1.");
        assertThat(labels(finding.core().operations())).containsExactly("read -> 1", "write 2", "read -> 1");
    }

    @Test
    void unclassified_anomaly_is_a_contradiction() {
        Finding finding = find(REGISTER, """
                0 write 2
                1 cas [2 4]
                0 ok 2
                2 read
                1 ok [2 4]
                2 ok 0
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.CONTRADICTION);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 1's cas [2 4] and process 2's read -> 0 contradict each other: it requires 0, but the value is 4.");
    }

    @Test
    void in_any_model_a_read_that_misses_a_completed_operation_is_stale() {
        Finding finding = find(Models.named("append-kv", null), """
                0 append "a"; 0 ok
                1 append "b"; 1 ok
                2 get; 2 ok "a"
                """);
        assertThat(finding.anomaly())
                .isEqualTo(
                        new Anomaly(
                                Kind.STALE_READ,
                                "Process 2's get -> \"a\" is possible only without process 1's append \"b\", which completed at event 3, before its invocation at event 4: it cannot return \"a\" in state \"ab\"."));
    }

    @Test
    void in_any_model_a_response_explained_only_by_a_failed_operation_shows_that_it_took_effect() {
        Finding finding = find(Models.named("append-kv", null), """
                0 append "a"; 0 fail
                2 get; 2 ok "a"
                """);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.FAILED_OPERATION_TOOK_EFFECT);
    }

    @Test
    void in_any_model_a_response_explained_only_by_a_later_operation_is_from_the_future() {
        Finding finding = find(Models.named("append-kv", null), """
                2 get; 2 ok "ab"
                0 append "a"; 0 ok
                1 append "b"
                """);
        assertThat(finding.anomaly())
                .isEqualTo(
                        new Anomaly(
                                Kind.READ_FROM_THE_FUTURE,
                                "Process 2's get -> \"ab\" completed at event 1 and is possible only if an operation that was invoked later had already taken effect."));
    }

    @Test
    void in_any_model_an_unexplained_response_is_impossible() {
        Finding finding = find(Models.named("append-kv", null), "2 get; 2 ok \"a\"");
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.IMPOSSIBLE_ANSWER);
        assertThat(finding.anomaly().sentence())
                .isEqualTo(
                        "Process 2's get -> \"a\" is impossible, regardless of the other operations: it cannot return \"a\" in state"
                                + " \"\". If the object was not empty when recording began, specify its initial state (--initial).");
    }

    @Test
    void a_lock_taken_twice_is_a_contradiction_of_both() {
        Finding finding = find(Models.named("mutex", null), """
                0 acquire; 0 ok
                0 release; 0 ok
                0 acquire
                1 acquire
                0 ok
                1 ok
                """);
        assertThat(labels(finding.core().operations())).containsExactly("acquire", "acquire");
        assertThat(finding.anomaly().sentence())
                .startsWith("Process 0's acquire and process 1's acquire contradict each other");
    }

    @Test
    void locks_queues_and_sets_give_their_own_reasons() {
        assertThat(reasons("mutex", "0 acquire; 0 ok; 1 acquire; 1 ok")).containsExactly("the lock is held");
        assertThat(reasons("mutex", "1 release; 1 ok")).containsExactly("the lock is not held");
        assertThat(reasons("fifo-queue", "0 enqueue 1; 0 ok; 0 enqueue 2; 0 ok; 1 dequeue; 1 ok 2"))
                .containsExactly("it returns 2, but the first element is 1");
        assertThat(reasons("fifo-queue", "1 dequeue; 1 ok 2")).containsExactly("it returns 2, but the queue is empty");
        assertThat(reasons("fifo-queue", "0 enqueue 1; 0 ok; 1 dequeue; 1 ok nil"))
                .containsExactly("it returns nothing, but the first element is 1");
        assertThat(reasons("unordered-queue", "0 enqueue 1; 0 ok; 1 dequeue; 1 ok 2"))
                .containsExactly("it returns 2, which is not in the queue");
        assertThat(reasons("unordered-queue", "0 enqueue 1; 0 ok; 1 dequeue; 1 ok nil"))
                .containsExactly("it returns nothing, but the queue holds {1 1}");
        assertThat(reasons("set", "0 add 1; 0 ok; 1 read; 1 ok [1 2]"))
                .containsExactly("it returns 2, which is not in the set");
        assertThat(reasons("set", "0 add 1; 0 ok; 1 read; 1 ok []"))
                .containsExactly("it does not return 1, which is in the set");
        assertThat(reasons("set", "0 add 1; 0 ok; 1 add 1; 1 ok true"))
                .containsExactly("it returns true, but 1 is in the set");
    }

    private static List<String> reasons(String model, String script) {
        return find(Models.named(model, null), script).possibleStates().reasons();
    }

    /** The read may have seen any of a thousand writes of 1, so none of them belongs in the core. */
    @Test
    void core_stays_small_however_many_writes_supply_the_value() {
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < 1_000; i++) {
            script.append("0 write 1\n0 ok 1\n1 write 2\n1 ok 2\n");
        }
        Finding finding = find(REGISTER, script + "2 read; 2 ok 1");
        assertThat(labels(finding.core().operations())).containsExactly("write 2", "read -> 1");
        assertThat(finding.core().suppliers().size()).isEqualTo(1_000);
        assertThat(finding.core().minimal()).isTrue();
    }

    @Test
    void a_core_that_was_not_shown_to_be_minimal_says_so() {
        History history = Scripts.history("""
                0 write 1; 0 ok 1
                1 write 2; 1 ok 2
                2 read; 2 ok 1
                """);
        Core core = Core.of(REGISTER, history.operations(), 5, 1);
        assertThat(core.minimal()).isFalse();
        assertThat(core.operations().size()).isEqualTo(3);
        assertThat(Report.coreInWords(core)).contains("possibly not minimal");
    }

    /** Many indeterminate writes, in any order, produce too many configurations to track. */
    @Test
    void core_is_found_when_there_are_too_many_states_to_track() {
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            script.append(i).append(" write ").append(i).append('\n');
        }
        History history = Scripts.history(script + "40 write 7; 40 ok 7; 40 read; 40 ok 99");
        Finding finding = Finding.of(REGISTER, history.operations(), 33, 1_000_000);
        assertThat(finding.anomaly().kind()).isEqualTo(Kind.VALUE_NEVER_WRITTEN);
        assertThat(finding.core().minimal()).isTrue();
    }

    private static Finding find(Model<?> model, String script) {
        History history = Scripts.history(script);
        int event = Scripts.verdict(model, history).event().orElseThrow();
        Finding finding = Finding.of(model, history.operations(), event, 1_000_000);
        assertThat(finding.core().failing().deadline()).isEqualTo(event);
        return finding;
    }

    private static List<String> labels(List<Operation> operations) {
        return operations.stream().map(Labels::label).toList();
    }
}
