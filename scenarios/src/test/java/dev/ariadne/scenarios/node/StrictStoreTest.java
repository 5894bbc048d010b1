package dev.ariadne.scenarios.node;

import static dev.ariadne.sim.nemesis.FaultKind.BLACK_HOLE;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.NEW_ADDRESS;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static dev.ariadne.sim.nemesis.FaultKind.WALL_CLOCK;
import static java.time.Duration.ofSeconds;

import dev.ariadne.kvstore.cli.StoreMain;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests the store as a user tests a service, so that it meets the generic checks, the variations and the race detector. */
@Tag("nightly")
class StrictStoreTest {
    private static final String PEERS = "http://node1:7000,http://node2:7000,http://node3:7000";

    @SimTest(seeds = 12, strict = true)
    void acknowledged_writes_survive_on_irregular_computers(Sim sim) {
        sim.cluster(
                        "node",
                        3,
                        StoreMain.class,
                        node -> List.of(
                                "node",
                                "--id",
                                Integer.toString(node.index()),
                                "--cluster",
                                PEERS,
                                "--port",
                                "8080",
                                "--insecure",
                                "--poll-micros=0"))
                .readyOnHttp(8080, "/ready");
        sim.workload(
                        "app",
                        HttpScript.to("http://node1:8080")
                                .put("/{id}", "{id}")
                                .get("/{id}")
                                .expect("{id}")
                                .afterRecovery()
                                .get("/{id}")
                                .expect("{id}"))
                .threads(2);
        // A node exits on purpose after a disk error, which a strict test would reject.
        sim.run(Faults.of(CRASH, STOP, PAUSE, PARTITION, RESET, BLACK_HOLE, POWER_LOSS, WALL_CLOCK, NEW_ADDRESS)
                .during(ofSeconds(15)));
    }
}
