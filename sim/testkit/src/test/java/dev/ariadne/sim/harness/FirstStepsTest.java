package dev.ariadne.sim.harness;

import static dev.ariadne.sim.Plays.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests situations that users meet in their first simulation. */
class FirstStepsTest {
    private static String failureOf(Simulation simulation) {
        Violation violation = play(1, simulation).violation();
        assertThat(violation).isNotNull();
        return violation.detail();
    }

    @Test
    void random_faults_start_at_the_current_time() {
        for (long seed = 1; seed <= 100; seed++) {
            Sim sim = play(seed, run -> {
                run.start(1, host -> (from, message) -> {});
                run.runFor(Duration.ofSeconds(5));
                Simulator.of(run)
                        .faults(FaultLimits.upTo(Duration.ofSeconds(10)).only(FaultKind.PAUSE, FaultKind.CLOCK_JUMP));
                run.runFor(Duration.ofSeconds(10));
            });
            assertThat(sim.violation()).as("seed %s", seed).isNull();
            assertThat(Simulator.of(sim).plan().faults())
                    .allSatisfy(fault -> assertThat(fault.at()).isBetween(5_000_000_000L, 10_000_000_000L));
        }
    }

    @Test
    void expired_fault_window_is_rejected_with_both_times() {
        String failure = failureOf(run -> {
            run.start(1, host -> (from, message) -> {});
            run.runFor(Duration.ofSeconds(5));
            Simulator.of(run).faults(FaultLimits.upTo(Duration.ofSeconds(2)));
        });
        assertThat(failure)
                .isEqualTo(
                        "The fault window ends at 2000 ms, but simulated time is already 5000 ms. upTo() takes an absolute time.");
    }

    @Test
    void disk_call_on_the_event_loop_is_rejected_with_a_remedy() {
        String failure = failureOf(run -> {
            run.start(1, host -> {
                host.after(1_000, () -> {
                    try {
                        host.disk().create("notes");
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });
                return (from, message) -> {};
            });
            run.runFor(Duration.ofSeconds(1));
        });
        assertThat(failure).contains("create of 'notes' on the event loop", "Host.startActor");
    }

    @Test
    void report_includes_the_exception_and_its_innermost_cause() {
        String failure = failureOf(run -> {
            throw new IllegalStateException("wrapped", new IOException("the disk is on fire"));
        });
        assertThat(failure).isEqualTo("wrapped, caused by java.io.IOException: the disk is on fire");
    }
}
