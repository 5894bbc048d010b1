package chain;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.DISK_FULL;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.SYNC_FAILURE;
import static dev.ariadne.sim.nemesis.FaultKind.WRITE_FAILURE;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.host.runtime.HostRuntime;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;

/** Runs the production runtime, with its threads, sockets and files, on simulated machines. */
@Tag("live")
class ChainOnMachinesTest {
    private static final String ADDRESSES = "1=n1:7000,2=n2:7000,3=n3:7000,4=n4:7000";

    @SimTest(seeds = 2, sweep = false, hangSeconds = 300)
    void chain_is_linearizable(Sim sim) {
        sim.cluster("n", 4, Server.class, node -> List.of("" + node.index(), "/data", ADDRESSES))
                .readyOnPort(7000);
        AtomicInteger ids = new AtomicInteger(5);
        HistoryWorkload.of(sim, new SwapModel(), ChainTest::generate)
                .clients(2, () -> {
                    var runtime = HostRuntime.start(ids.getAndIncrement(), Path.of("/data"), ADDRESSES, Client::new);
                    return call -> runtime.call(client -> ChainTest.perform(client, call))
                            .get();
                })
                .run(Faults.of(CRASH, POWER_LOSS, PARTITION, PAUSE, RESET, DISK_FULL, WRITE_FAILURE, SYNC_FAILURE)
                        .during(ofSeconds(8)));
    }

    @Tag("nightly")
    @SimTest(seeds = 200, sweep = false, hangSeconds = 300)
    void many_seeds_pass(Sim sim) {
        chain_is_linearizable(sim);
    }

    @SimTest(seeds = 1)
    void runtime_listens_only_on_loopback_without_a_wire(Sim sim) {
        sim.client("n1", () -> {
            IOException error = assertThrows(
                    IOException.class, () -> HostRuntime.start(1, Path.of("/data"), ADDRESSES, Server::boot));
            assertTrue(error.getMessage().startsWith("listening at n1:7000 would let any host"), error.getMessage());
        });
        sim.run();
    }
}
