package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Concurrently;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

class LivelockTest {
    @Test
    void report_names_the_line_of_each_spinning_thread() {
        assertThat(new Launches(Samples.class).results("leaks_a_spin_lock", "shrink=0"))
                .singleElement()
                .asString()
                .containsSubsequence(
                        "FAILED",
                        "livelock on localhost",
                        "spins at programs.LivelockTest$Samples.lock(LivelockTest.java:",
                        "spins at programs.LivelockTest$Samples.lock(LivelockTest.java:",
                        "waits at programs.LivelockTest$Samples.leaks_a_spin_lock(LivelockTest.java:");
    }

    @SimTest(seeds = 1)
    void spinning_thread_sees_a_write_of_the_driver_at_once(Sim sim) {
        AtomicBoolean isReleased = new AtomicBoolean();
        AtomicBoolean hasEnded = new AtomicBoolean();
        sim.server("host", () -> {
            while (!isReleased.get()) {
                Thread.onSpinWait();
            }
            hasEnded.set(true);
            Thread.sleep(Long.MAX_VALUE);
        });
        sim.runFor(Duration.ofMinutes(10));
        assertThat(sim.world().steps()).isLessThan(50_000);
        isReleased.set(true);
        sim.runFor(Duration.ofMillis(5));
        assertThat(hasEnded).isTrue();
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final AtomicBoolean isLocked = new AtomicBoolean();

        private void lock() {
            while (!isLocked.compareAndSet(false, true)) {
                Thread.onSpinWait();
            }
        }

        @Test
        @OnMachine
        void leaks_a_spin_lock() throws Exception {
            Concurrently.run(this::lock, this::lock, this::lock);
        }
    }
}
