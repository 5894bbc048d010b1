package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.ProgramRun;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import programs.BusyWait;
import programs.DistantDeadline;
import programs.Spinners;

class BusyWaitTest {
    private static List<Long> numbers(ProgramRun run) {
        return run.output().stream().map(Long::valueOf).toList();
    }

    @Test
    void a_long_busy_wait_takes_few_events_and_a_later_short_one_is_precise() {
        ProgramRun run = ProgramRun.of(BusyWait.class);
        List<Long> numbers = numbers(run);
        assertThat(run.sim().world().steps()).isLessThan(5_000);
        assertThat(numbers).hasSize(3);
        assertThat(numbers.get(0)).isLessThan(1_100_000);
        assertThat(numbers.get(1)).isLessThan(100_000);
        assertThat(numbers.get(2)).as("clock readings in 1.005 s").isLessThan(500_000);
    }

    /** The number of iterations bounds the real time of the wait, whatever the body of the loop costs. */
    @ParameterizedTest
    @CsvSource({
        "volatile, 70000",
        "index, 70000",
        "break, 70000",
        "thread, 70000",
        "contending, 140000",
        "long body, 2000"
    })
    void busy_loop_sees_the_end_of_a_sleep_soon_and_after_few_iterations(String loop, long iterationsMax) {
        List<Long> numbers = numbers(ProgramRun.of(Spinners.class, loop));
        assertThat(numbers.get(0)).as("iterations").isBetween(1L, iterationsMax);
        assertThat(numbers.get(1)).as("milliseconds").isBetween(1_000L, 1_020L);
    }

    @ParameterizedTest
    @CsvSource({"counting, 50, 200", "draining, 0, 10"})
    void long_computation_takes_a_realistic_time(String loop, long millisMin, long millisMax) {
        List<Long> numbers = numbers(ProgramRun.of(Spinners.class, loop));
        assertThat(numbers.get(0)).as("iterations").isEqualTo(1_000_000);
        assertThat(numbers.get(1)).as("milliseconds").isBetween(millisMin, millisMax);
    }

    @Test
    void a_timeout_whose_deadline_overflows_neither_expires_nor_blocks_other_timers() {
        Plays.pass(1, sim -> {
            Machine machine = sim.server("host", DistantDeadline.class);
            sim.runFor(Duration.ofSeconds(1));
            assertThat(machine.log().lines()).containsExactly("slept");
        });
    }
}
