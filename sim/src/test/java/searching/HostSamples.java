package searching;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.process.Host;
import java.time.Duration;
import org.junit.jupiter.api.condition.EnabledIf;

/** Event-driven programs whose failures need rare steps. */
@EnabledIf(Launches.IS_LAUNCHED)
class HostSamples {
    private static final long MILLI = 1_000_000;

    private boolean isCompacting;
    private int interrupted;

    /** A node compacts for 10 ms of every 500, and fails after a crash during a compaction. */
    @SimTest(seeds = 200)
    void one_interrupted_compaction(Sim sim) {
        sim.start(1, host -> {
            if (isCompacting) {
                isCompacting = false;
                sim.sometimes("recovers from interrupted compaction " + ++interrupted, true);
            }
            scheduleCompaction(host);
            return (from, message) -> {};
        });
        Simulator.of(sim)
                .faults(FaultLimits.upTo(Duration.ofSeconds(10))
                        .only(FaultKind.CRASH)
                        .every(Duration.ofSeconds(1), Duration.ofSeconds(1))
                        .lasting(Duration.ofMillis(100))
                        .allAtOnce());
        sim.runFor(Duration.ofSeconds(11));
        sim.always("data survives", interrupted == 0, () -> interrupted + " interrupted compactions");
    }

    private void scheduleCompaction(Host host) {
        host.after(490 * MILLI, () -> {
            isCompacting = true;
            host.after(10 * MILLI, () -> {
                isCompacting = false;
                scheduleCompaction(host);
            });
        });
    }

    /** A random choice at 3 s decides the outcome, which shows only at 10 s. */
    @SimTest(seeds = 100)
    void decided_at_three_seconds(Sim sim) {
        boolean[] isDoomed = {false};
        sim.after(Duration.ofSeconds(3), () -> isDoomed[0] = sim.draws("fate").chance(0.1));
        sim.runFor(Duration.ofSeconds(10));
        sim.always("lucky", !isDoomed[0], () -> "doomed");
    }

    @SimTest(seeds = 1)
    void always_fails(Sim sim) {
        sim.runFor(Duration.ofSeconds(1));
        sim.always("lucky", false, () -> "doomed");
    }
}
