package dev.ariadne.scenarios.node;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.cli.StoreMain;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("live")
@Tag("rotated")
class HungDiskLogTest {
    @SimTest(seeds = 1, hangSeconds = 300)
    void leader_logs_its_hung_disk_its_resignation_and_the_recovery(Sim sim) {
        assertThat(logOfStalledLeader(sim, 300))
                .containsSubsequence("disk hung", "gave up leadership", "disk responds again");
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void leader_logs_its_transfer_before_the_disk_timeout(Sim sim) {
        assertThat(logOfStalledLeader(sim, 5_000))
                .containsSubsequence("because its disk is much slower", "became follower", "disk hung");
    }

    private static String logOfStalledLeader(Sim sim, int diskTimeoutMillis) {
        List<Machine> nodes = sim.cluster("n", 3, StoreMain.class, node -> {
                    String flags = "node --insecure --poll-micros 0 --data /data --id %d --cluster %s"
                            + " --disk-timeout-millis " + diskTimeoutMillis;
                    return List.of(flags.formatted(node.index(), node.cluster().addresses(9021))
                            .split(" "));
                })
                .machines();
        sim.await("a leader", ofSeconds(30), () -> nodes.stream().anyMatch(HungDiskLogTest::hasLed));
        Machine leader =
                nodes.stream().filter(HungDiskLogTest::hasLed).findFirst().orElseThrow();

        // A new leader has entries to write even without clients.
        long now = sim.world().now();
        sim.supervisor()
                .process(leader.id())
                .disk()
                .faults()
                .stall(now, now + ofSeconds(10).toNanos());
        sim.runFor(ofSeconds(11));
        return leader.log();
    }

    private static boolean hasLed(Machine node) {
        return node.log().contains("became leader");
    }
}
