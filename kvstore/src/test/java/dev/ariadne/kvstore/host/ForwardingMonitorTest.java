package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ForwardingMonitorTest {
    private boolean isBlocked = true;
    private long now;

    private final ForwardingMonitor monitor = new ForwardingMonitor(NodeId.of(1), 10, probe -> {
        if (isBlocked) {
            probe.errors().accept(new IOException("cannot connect"));
        }
        return CompletableFuture.completedFuture(probe.unknown());
    });

    @Test
    void blocked_port_of_a_lasting_leader_is_reported_until_it_opens() {
        tick(40, 2);
        assertThat(monitor.problem().orElseThrow()).contains("node 2 (cannot connect)", "client ports");
        isBlocked = false;
        tick(7, 2);
        assertThat(monitor.problem()).isEmpty();
    }

    @Test
    void crashed_leaders_are_not_reported() {
        for (int leader = 2; leader < 6; leader++) {
            tick(20, leader);
            assertThat(monitor.problem()).isEmpty();
        }
    }

    private void tick(int times, int leader) {
        for (int i = 0; i < times; i++) {
            now += 100_000_000;
            monitor.tick(now, NodeId.of(leader));
        }
    }
}
