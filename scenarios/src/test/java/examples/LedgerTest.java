package examples;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import examples.lines.AppendWorkload;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** Runs a thread-per-connection server with a write-ahead log under all faults that it is designed to tolerate. */
class LedgerTest {
    private static final long FAULTS_NANOS = 3_000_000_000L;

    @SimTest(seeds = 3)
    void acknowledged_additions_survive(Sim sim) {
        run(sim);
    }

    @SimTest(from = 4, seeds = 7)
    @Tag("live")
    void acknowledged_additions_survive_in_more_seeds(Sim sim) {
        run(sim);
    }

    private static void run(Sim sim) {
        sim.machine("server").main(LedgerServer.class.getName(), "4000", "/ledger");
        sim.faults(FaultLimits.upTo(FAULTS_NANOS)
                .only(
                        FaultKind.CRASH,
                        FaultKind.CRASH_IN_CALL,
                        FaultKind.CRASH_IN_RECOVERY,
                        FaultKind.POWER_LOSS,
                        FaultKind.RESET,
                        FaultKind.NETWORK,
                        FaultKind.SHORT_TRANSFER,
                        FaultKind.SYNC_FAILURE));
        AppendWorkload adding = new AppendWorkload(sim, 4000, 1, "server");
        adding.start(3);
        sim.runFor(Duration.ofNanos(FAULTS_NANOS));
        adding.check();
    }
}
