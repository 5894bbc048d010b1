package dev.ariadne.sim.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.settings.Deadline;
import java.time.Duration;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class SearchTimeTest {
    private Duration now = Duration.ZERO;

    /**
     * Returns the seconds that a search leaves to its reports.
     *
     * @param findings returns the number of findings after a number of runs
     */
    private long secondsLeft(long limit, long firstRun, long laterRun, IntUnaryOperator findings) {
        SearchTime time = new SearchTime(new Deadline(() -> now.toNanos(), Duration.ofSeconds(limit)));
        for (int runs = 1; !time.isUp(); runs++) {
            now = now.plusSeconds(runs == 1 ? firstRun : laterRun);
            time.runEnded(findings.applyAsInt(runs));
        }
        return time.deadline.left().toSeconds();
    }

    @Test
    void short_job_leaves_most_of_its_remaining_time_to_a_report() {
        assertThat(secondsLeft(130, 67, 11, runs -> 1)).isEqualTo(130 - 67 - 2 * 11);
    }

    @Test
    void long_job_reserves_only_the_cost_of_its_reports() {
        assertThat(secondsLeft(3_600, 100, 10, runs -> 1)).isEqualTo(340);
    }

    @Test
    void each_finding_gets_its_own_time() {
        assertThat(secondsLeft(3_600, 100, 10, runs -> runs < 50 ? 1 : 2)).isEqualTo(640);
    }

    @Test
    void passing_job_leaves_the_time_to_trace_a_failure_of_its_last_run() {
        assertThat(secondsLeft(3_600, 100, 10, runs -> 0)).isEqualTo(40);
    }

    @Test
    void short_passing_job_uses_nearly_all_its_time() {
        assertThat(secondsLeft(120, 20, 10, runs -> 0)).isEqualTo(10);
    }
}
