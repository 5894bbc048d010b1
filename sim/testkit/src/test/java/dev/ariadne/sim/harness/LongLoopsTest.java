package dev.ariadne.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.ProgramRun;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import programs.LongLoops;

class LongLoopsTest {
    private static long millisOf(String loop) {
        return Long.parseLong(ProgramRun.of(LongLoops.class, loop).output().get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "spinLock, lock, 3",
        "tryLock, tryLock, 1",
        "flagWithStatistics, flagWithStatistics, 1",
        "emptyQueue, emptyQueue, 1",
        "cyclicList, cyclicList, 1",
        "cyclicIterator, cyclicIterator, 1",
        "retryWithHandle, retryWithHandle, 1",
        "innerLoop, innerLoop, 1",
        "synchronizedCheck, checkUnderLock, 2",
        "lambda, spinUntil, 1"
    })
    void livelock_lasts_for_an_hour_after_few_events_and_names_each_spinning_thread(
            String loop, String method, int threads) {
        Plays.pass(1, sim -> {
            sim.server("host", LongLoops.class, loop);
            sim.runFor(Duration.ofMinutes(59));
            assertThat(sim.world().steps()).isLessThan(100_000);
            String report = sim.simulator.machines().describeLoops();
            assertThat(report).startsWith("; livelock on host: ");
            assertThat(report.split(" spins at programs.LongLoops." + method + "\\(LongLoops.java:\\d+"))
                    .as(report)
                    .hasSize(threads + 1);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localCounter",
                "fieldCounter",
                "atomicCounter",
                "counterThatSetsTheFlag",
                "staticCounterInLambda",
                "counterWithDeadline",
                "draining",
                "countingWait"
            })
    void loop_that_changes_its_own_condition_is_not_a_busy_wait(String loop) {
        assertThat(millisOf(loop)).isLessThan(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"counterInCallee", "threadLocalCounter", "random", "exception", "counterOfAnotherSpinner"})
    void loop_that_ends_by_itself_skips_no_time(String loop) {
        assertThat(millisOf(loop)).isLessThan(30_000);
    }

    @Test
    void futile_loop_ends_as_soon_as_a_sleeper_sets_its_flag() {
        ProgramRun run = ProgramRun.of(LongLoops.class, "sleeper");
        assertThat(Long.parseLong(run.output().get(0))).isBetween(100_000L, 100_005L);
        assertThat(run.sim().world().steps()).isLessThan(50_000);
    }
}
