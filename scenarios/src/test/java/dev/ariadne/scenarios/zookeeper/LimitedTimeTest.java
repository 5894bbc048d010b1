package dev.ariadne.scenarios.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LimitedTimeTest {
    private static final Duration ALL = Duration.ofSeconds(10);

    private static Sim play(Simulation simulation) {
        return Sim.play(simulation, 1, Budget.USUAL, new Trace());
    }

    @Test
    void abandoned_run_ends_soon() {
        Sim passing = play(sim -> new LimitedTime(sim, now -> now >= 1_050_000_000).pass(ALL));
        assertThat(Objects.requireNonNull(passing.violation()).check()).isEqualTo(LimitedTime.OVER);
        assertThat(passing.world().now()).isEqualTo(1_100_000_000);
    }

    @Test
    void run_that_is_not_abandoned_uses_its_full_time() {
        for (Sim sim : new Sim[] {
            play(one -> new LimitedTime(one, null).pass(ALL)), play(one -> new LimitedTime(one, now -> false).pass(ALL))
        }) {
            assertThat(sim.violation()).isNull();
            assertThat(sim.world().now()).isEqualTo(ALL.toNanos());
        }
    }

    @Test
    void condition_is_awaited_until_the_run_is_abandoned() {
        Sim waiting = play(sim -> {
            sim.after(Duration.ofSeconds(2), () -> sim.note("asks again"));
            new LimitedTime(sim, now -> now >= 1_000_000_000).await(() -> false, ALL);
        });
        assertThat(Objects.requireNonNull(waiting.violation()).check()).isEqualTo(LimitedTime.OVER);
        assertThat(waiting.world().now()).isEqualTo(2_000_000_000);
    }
}
