package dev.ariadne.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelRunsTest {
    private static final Duration HANG = Duration.ofDays(1);

    private static List<Integer> all(int count, IntFunction<Integer> run, int threads) {
        List<Integer> results = new ArrayList<>();
        ParallelRuns.run(count, index -> run.apply((int) index), threads, HANG, (index, result) -> results.add(result));
        return results;
    }

    @Test
    void results_arrive_in_order_even_if_the_first_run_ends_last() {
        CountDownLatch others = new CountDownLatch(3);
        List<Integer> results = all(
                4,
                index -> {
                    if (index == 0) {
                        Uninterruptibles.awaitUninterruptibly(others);
                    }
                    others.countDown();
                    return 10 * index;
                },
                2);
        assertThat(results).containsExactly(0, 10, 20, 30);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void the_listener_stops_an_endless_batch_at_the_same_run_with_any_number_of_threads(int threads) {
        List<Long> results = new ArrayList<>();
        ParallelRuns.run(
                Long.MAX_VALUE, index -> index, threads, HANG, (index, result) -> results.add(result) && index < 2);
        assertThat(results).containsExactly(0L, 1L, 2L);
    }

    @Test
    void an_exception_reaches_the_caller_after_the_earlier_results() {
        List<Long> results = new ArrayList<>();
        assertThatThrownBy(
                        () -> ParallelRuns.run(9, index -> 6 / (2 - index), 3, HANG, (index, one) -> results.add(one)))
                .isInstanceOf(ArithmeticException.class);
        assertThat(results).containsExactly(3L, 6L);
    }

    @Test
    void an_empty_batch_has_no_results() {
        assertThat(all(0, index -> index, 2)).isEmpty();
    }
}
