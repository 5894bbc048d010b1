package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BusyWaitTest {
    private final List<Long> numbers = new ArrayList<>();

    @Test
    void a_long_busy_wait_takes_few_events_and_a_later_short_one_is_precise() {
        Sim sim = Sim.play(
                run -> {
                    run.machine("host")
                            .onPrint(line -> numbers.add(Long.parseLong(line)))
                            .main("programs.BusyWait");
                    run.runFor(Duration.ofSeconds(2));
                },
                1,
                Budget.USUAL,
                new Trace());

        assertThat(sim.violation()).isNull();
        assertThat(sim.world().steps()).isLessThan(5_000);
        assertThat(numbers).hasSize(3);
        assertThat(numbers.get(0)).isLessThan(1_100_000);
        assertThat(numbers.get(1)).isLessThan(100_000);
        assertThat(numbers.get(2)).as("clock readings in 1.005 s").isLessThan(500_000);
    }

    @Test
    void a_timeout_whose_deadline_overflows_neither_expires_nor_blocks_other_timers() {
        List<String> printed = new ArrayList<>();
        Sim sim = Sim.play(
                run -> {
                    run.machine("host").onPrint(printed::add).main("programs.DistantDeadline");
                    run.runFor(Duration.ofSeconds(1));
                },
                1,
                Budget.USUAL,
                new Trace());

        assertThat(sim.violation()).isNull();
        assertThat(printed).containsExactly("slept");
    }
}
