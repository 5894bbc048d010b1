package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.search.Answer;
import dev.ariadne.scenarios.live.StaleReadHistory.Violation;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StaleReadHistoryTest {
    private final StaleReadHistory history = new StaleReadHistory("key");

    @BeforeEach
    void countToEight() {
        for (int value = 1; value <= 8; value++) {
            history.put(Integer.toString(value), 10L * value, 10L * value + 1);
        }
    }

    @Test
    void old_value_is_explained_by_two_puts_and_does_not_affect_later_reads() {
        assertThat(history.checkRead(2, "7", 100, 101).orElseThrow().text())
                .isEqualTo("expected violation under stale reads: put 7 was acknowledged, "
                        + "then put 8 was acknowledged, then get from node 2 returned 7");
        assertThat(history.checkRead(3, "8", 102, 103)).isEmpty();
    }

    @Test
    void missing_value_is_explained_by_one_put() {
        Violation violation = history.checkRead(2, null, 100, 101).orElseThrow();
        assertThat(violation.operations()).hasSize(2);
        assertThat(violation.text()).startsWith("expected").endsWith("get from node 2 returned no value");
    }

    @Test
    void report_names_a_lost_write_only_if_a_linearizable_read_misses_it_too() {
        for (String old : Arrays.asList("7", null)) {
            Violation violation = history.checkRead(2, old, 100, 101).orElseThrow();
            assertThat(DemoServer.report(violation.withLaterRead("8", 102, 103).history()))
                    .contains("<h1>Stale read</h1>");
        }
        Violation lost = history.checkRead(2, "7", 100, 101).orElseThrow().withLaterRead("7", 102, 103);
        assertThat(DemoServer.report(lost.history())).contains("<h1>Lost write</h1>");
    }

    @Test
    void value_that_was_never_written_is_unexpected_and_fails_the_main_history() {
        Violation violation = history.checkRead(2, "9", 100, 101).orElseThrow();
        assertThat(violation.isExpected()).isFalse();
        LiveHistory main = new LiveHistory(1, 100);
        main.addViolation(violation.history());
        assertThat(main.tally().answer()).isEqualTo(Answer.NOT_LINEARIZABLE);
    }
}
