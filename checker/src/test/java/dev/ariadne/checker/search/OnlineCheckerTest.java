package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests special cases. {@link RandomHistoriesTest} checks the exact failing event. */
class OnlineCheckerTest {
    private final Model<?> store = Models.keyValue();
    private final Recorder recorder = new Recorder();
    private final OnlineChecker checker = new OnlineChecker(store, 1_000_000);

    @Test
    void violation_is_reported_at_its_event_and_is_final() {
        end(begin("a", "put", "1"), Outcome.OK, null);
        int late = begin("a", "put", "2");
        int read = begin("a", "get", null);
        assertThat(end(read, Outcome.OK, "1")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("b", "get", null), Outcome.OK, null)).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(late, Outcome.OK, null)).isEqualTo(Answer.LINEARIZABLE);
        int stale = begin("a", "get", null);
        assertThat(checker.answer()).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(stale, Outcome.OK, "1")).isEqualTo(Answer.NOT_LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "2")).isEqualTo(Answer.NOT_LINEARIZABLE);
        assertThat(end(begin("b", "put", "3"), Outcome.OK, null)).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    /**
     * Online, the write can explain the value until the write is known to have failed. An offline check reports the
     * violation at the read instead.
     */
    @Test
    void failure_of_a_write_removes_an_explanation() {
        int write = begin("a", "put", "1");
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(write, Outcome.FAIL, null)).isEqualTo(Answer.NOT_LINEARIZABLE);
        assertThat(LinearizabilityChecker.check(store, recorder.history(), Limits.steps(1_000))
                        .event())
                .hasValue(2);
    }

    /**
     * The checker had assumed that the compare-and-set succeeded. The compare-and-set can have failed only if it ran
     * before the write that it was assumed to follow.
     */
    @Test
    void response_may_contradict_the_assumed_outcome() {
        end(begin("a", "put", "1"), Outcome.OK, null);
        int swap = begin("a", "cas", Arrays.asList("2", "3"));
        end(begin("a", "put", "2"), Outcome.OK, null);
        assertThat(end(swap, Outcome.OK, Arrays.asList(false, "1"))).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "2")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "3")).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    @Test
    void swapped_value_cannot_be_read_again() {
        end(begin("a", "put", "1"), Outcome.OK, null);
        int open = begin("a", "get", null);
        end(begin("a", "cas", Arrays.asList("1", "2")), Outcome.OK, true);
        assertThat(end(open, Outcome.OK, "1")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    /** The two writes completed in the opposite order. */
    @Test
    void read_reveals_which_write_was_last() {
        int first = begin("a", "put", "1");
        int second = begin("a", "put", "2");
        end(first, Outcome.OK, null);
        end(second, Outcome.OK, null);
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "2")).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    @Test
    void indeterminate_write_may_be_read_at_any_later_time() {
        end(begin("a", "put", "1"), Outcome.UNKNOWN, null);
        for (int i = 0; i < 100; i++) {
            end(begin("a", "put", "2"), Outcome.OK, null);
        }
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.LINEARIZABLE);
        end(begin("a", "put", "2"), Outcome.OK, null);
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    @Test
    void supports_more_indeterminate_writes_than_a_word_has_bits() {
        for (int i = 0; i < 100; i++) {
            end(begin("a", "put", "lost " + i), Outcome.UNKNOWN, null);
        }
        for (int i = 99; i > 60; i--) {
            assertThat(end(begin("a", "get", null), Outcome.OK, "lost " + i)).isEqualTo(Answer.LINEARIZABLE);
        }
        assertThat(end(begin("a", "get", null), Outcome.OK, "lost 80")).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    /** This holds even after reordering, when one of two writes of the same value turns out to have failed. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void indeterminate_write_is_used_only_once(int failing) {
        end(begin("a", "put", "1"), Outcome.UNKNOWN, null);
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.LINEARIZABLE);
        for (int i = 0; i < 50; i++) {
            end(begin("a", "put", "2"), Outcome.OK, null);
        }
        int[] puts = {begin("a", "put", "3"), begin("a", "put", "3")};
        assertThat(end(begin("a", "get", null), Outcome.OK, "3")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(puts[failing], Outcome.FAIL, null)).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "3")).isEqualTo(Answer.LINEARIZABLE);
        assertThat(end(begin("a", "get", null), Outcome.OK, "1")).isEqualTo(Answer.NOT_LINEARIZABLE);
    }

    @Test
    void memory_is_bounded_by_the_open_operations() {
        OnlineObject object = new OnlineObject(store, Long.MAX_VALUE, new OnlineTuning(32, 100, 1_000));
        for (int i = 0; i < 20_000; i++) {
            for (String function : List.of("put", "get")) {
                int id = recorder.invoke(0, "a", function, function.equals("put") ? "v" + i : null, 0);
                int number = object.invoke(recorder.operation(id));
                recorder.complete(id, Outcome.OK, function.equals("put") ? null : "v" + i, 0);
                assertThat(object.complete(number, recorder.operation(id))).isEqualTo(Answer.LINEARIZABLE);
            }
            assertThat(object.remembered()).isLessThan(400);
        }
    }

    @Test
    void key_is_unknown_once_its_budget_runs_out() {
        OnlineChecker frugal = new OnlineChecker(store, 3, new OnlineTuning(8, 100, 1_000));
        Answer answer = Answer.LINEARIZABLE;
        for (int i = 0; i < 40; i++) {
            int id = recorder.invoke(0, "a", "put", "v" + i, 0);
            frugal.invoke(recorder.operation(id));
            recorder.complete(id, Outcome.OK, null, 0);
            answer = frugal.complete(recorder.operation(id));
        }
        assertThat(answer).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    void completion_without_an_invocation_is_rejected() {
        int id = recorder.invoke(0, "a", "put", "1", 0);
        recorder.complete(id, Outcome.OK, null, 0);
        Operation ended = recorder.operation(id);
        assertThatThrownBy(() -> checker.complete(ended))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not open");
        assertThatThrownBy(() -> checker.invoke(ended))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("has already completed");
    }

    private int begin(String key, String function, Object input) {
        int id = recorder.invoke(recorder.history().operations().size(), key, function, input, 0);
        checker.invoke(recorder.operation(id));
        return id;
    }

    private Answer end(int id, Outcome outcome, Object output) {
        recorder.complete(id, outcome, output, 0);
        return checker.complete(recorder.operation(id));
    }
}
