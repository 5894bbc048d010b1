package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.HistoryWithTimeouts;
import dev.ariadne.checker.Sampled;
import dev.ariadne.checker.Scripts;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the fast paths on histories with more indeterminate operations than brute force can handle. */
@Sampled
class TimeoutsTest {
    private static final Model<?> FIFO = Models.named("fifo-queue", null);
    private static final Model<?> SET = Models.named("set", null);
    private static final Limits LIMITS = Limits.steps(2_000_000);

    @Property(tries = 4_000, seed = "1541")
    void fifo_queue_matches_the_general_search(@ForAll long seed) {
        compare(new QueueZones(), FIFO, HistoryWithTimeouts.of(HistoryWithTimeouts.queue(0.4), seed, 22, 4, 0.15));
    }

    @Property(tries = 4_000, seed = "1542")
    void unordered_queue_matches_the_general_search(@ForAll long seed) {
        History history = HistoryWithTimeouts.of(HistoryWithTimeouts.queue(0.5), seed, 22, 4, 0.15);
        compare(new QueueZones(), Models.named("unordered-queue", null), history);
    }

    @Property(tries = 2_000, seed = "1543")
    void set_matches_the_general_search(@ForAll long seed) {
        compare(new SetReads(), SET, HistoryWithTimeouts.of(HistoryWithTimeouts.set(4, 0.2), seed, 50, 5, 0.2));
    }

    @Test
    void violation_in_a_long_queue_history_is_found() {
        for (int seed = 0; seed < 10; seed++) {
            History history = HistoryWithTimeouts.of(HistoryWithTimeouts.queue(0.02), seed, 3_000, 10, 0.02);
            assertThat(new QueueZones().check(FIFO, history.operations(), LIMITS))
                    .isNotNull();
        }
    }

    @Test
    void timeouts_do_not_multiply_the_steps_for_a_set() {
        History history = HistoryWithTimeouts.of(HistoryWithTimeouts.set(20, 0), 1, 4_000, 10, 0.05);
        ObjectVerdict verdict = new AutoEngine().check(SET, history.operations(), Limits.steps(100_000));
        assertThat(verdict.answer()).isEqualTo(Answer.LINEARIZABLE);
    }

    /** The first read uses up the indeterminate addition of either element, so the last read can see only one of them. */
    @ParameterizedTest
    @CsvSource({"#{1}, true", "#{2}, true", "#{1 2}, false", "#{3}, false"})
    void set_keeps_both_uses_of_its_indeterminate_operations(String last, boolean isLinearizable) {
        History history = Scripts.history("""
                0 add 1; 0 ok; 1 add 1; 1 info; 2 add 2; 2 info
                3 read; 0 remove 1; 0 ok; 0 add 2; 0 ok; 3 ok #{1 2}
                0 remove 1; 0 ok; 0 remove 2; 0 ok; 0 read; 0 ok #{}
                0 read; 0 ok\s""" + last);
        ObjectVerdict found = new SetReads().check(SET, history.operations(), LIMITS);
        assertThat(found.isLinearizable()).isEqualTo(isLinearizable);
        assertThat(found.event())
                .isEqualTo(new WingGongLowe()
                        .check(SET, history.operations(), LIMITS)
                        .event());
    }

    private static void compare(FastPath path, Model<?> model, History history) {
        ObjectVerdict expected = new WingGongLowe().check(model, history.operations(), Limits.steps(30_000));
        ObjectVerdict found = path.check(model, history.operations(), LIMITS);
        assertThat(found).isNotNull();
        Assume.that(expected.answer() != Answer.UNKNOWN);
        assertThat(found.answer()).as("%s", history).isEqualTo(expected.answer());
        assertThat(found.event()).as("%s", history).isEqualTo(expected.event());
        Statistics.collect(found.isLinearizable());
        Statistics.coverage(coverage -> {
            coverage.check(true).percentage(share -> share > 10);
            coverage.check(false).percentage(share -> share > 10);
        });
    }
}
