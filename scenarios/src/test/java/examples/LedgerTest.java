package examples;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_CALL;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_RECOVERY;
import static dev.ariadne.sim.nemesis.FaultKind.NETWORK;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.SHORT_TRANSFER;
import static dev.ariadne.sim.nemesis.FaultKind.SYNC_FAILURE;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import examples.lines.AppendWorkload;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** Runs a thread-per-connection server with a write-ahead log under all faults that it is designed to tolerate. */
class LedgerTest {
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
        sim.server("server", LedgerServer.class, "4000", "/ledger").readyOnPort(4000);
        AppendWorkload appends = new AppendWorkload(sim, 4000, 1, "server");
        sim.clients(3, client -> appends.addWhile(client.name(), client::faultsAreActive));

        sim.run(Faults.of(
                        CRASH,
                        CRASH_IN_CALL,
                        CRASH_IN_RECOVERY,
                        POWER_LOSS,
                        RESET,
                        NETWORK,
                        SHORT_TRANSFER,
                        SYNC_FAILURE)
                .during(Duration.ofSeconds(3)));

        appends.checkLists();
    }
}
