package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.model.SumModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CounterBoundsTest {
    private static final SumModel COUNTER = (SumModel) Models.named("counter", null);

    @Test
    void read_outside_its_bounds_is_a_violation_for_the_search_too() {
        int outside = 0;
        int correct = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            List<Operation> operations = history(new Random(seed), seed % 2 == 0 ? 0 : -2);
            ObjectVerdict exact = new WingGongLowe().check(COUNTER, operations, Limits.steps(1_000_000));
            CounterBounds.Violation violation = CounterBounds.firstViolation(COUNTER, operations);
            if (violation != null) {
                assertThat(exact.event().orElse(Integer.MAX_VALUE))
                        .as("seed %s", seed)
                        .isLessThanOrEqualTo(violation.read().deadline());
            }
            assertThat(new AutoEngine()
                            .check(COUNTER, operations, Limits.steps(1_000_000))
                            .event())
                    .as("seed %s", seed)
                    .isEqualTo(exact.event());
            outside += violation == null ? 0 : 1;
            correct += exact.isLinearizable() ? 1 : 0;
        }
        assertThat(List.of(outside, correct)).allMatch(count -> count > 300);
    }

    /** Operations take effect when they complete, and some reads are off by one. */
    private static List<Operation> history(Random random, int lowestAmount) {
        Recorder recorder = new Recorder();
        List<Integer> open = new ArrayList<>();
        long sum = 0;
        for (int event = 0; event < 30; event++) {
            if (random.nextInt(3) >= open.size()) {
                Long amount = random.nextBoolean() ? null : Long.valueOf(random.nextLong(lowestAmount, 4));
                open.add(recorder.invoke(event, null, amount == null ? "read" : "add", amount, 0));
                continue;
            }
            int id = open.remove(random.nextInt(open.size()));
            if (recorder.operation(id).input() instanceof Long amount) {
                Outcome outcome =
                        random.nextInt(4) == 0 ? List.of(Outcome.values()).get(random.nextInt(3)) : Outcome.OK;
                sum += outcome == Outcome.OK || (outcome == Outcome.UNKNOWN && random.nextBoolean()) ? amount : 0;
                recorder.complete(id, outcome, null, 0);
            } else {
                recorder.complete(id, Outcome.OK, sum + (random.nextInt(3) == 0 ? random.nextInt(3) - 1 : 0), 0);
            }
        }
        return recorder.history().operations();
    }
}
