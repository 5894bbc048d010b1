package dev.ariadne.checker.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuickXplainTest {
    private static final List<Integer> ALL = IntStream.range(0, 1_000).boxed().toList();
    private static final List<Integer> ENOUGH = List.of(3, 400, 401, 998);

    private int asked;

    @Test
    void removes_unnecessary_elements() {
        assertThat(few(Integer.MAX_VALUE)).isEqualTo(ENOUGH);
        assertThat(asked).isLessThan(100);
    }

    /** Each query may cost a pass over the whole history. */
    @Test
    void stops_removing_when_the_budget_runs_out() {
        for (int questions = 0; questions < 60; questions++) {
            asked = 0;
            assertThat(few(questions)).containsAll(ENOUGH);
            assertThat(asked)
                    .isLessThanOrEqualTo(
                            questions + 9); // allows for rounding up to a power of two, and for one query in flight
        }
    }

    private List<Integer> few(int questions) {
        return new QuickXplain<Integer>(
                        some -> {
                            asked++;
                            return asked <= questions && some.containsAll(ENOUGH);
                        },
                        () -> asked >= questions)
                .few(ALL);
    }
}
