package dev.ariadne.raft.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live") // On a machine, the deliberate uncaught exception would fail the run.
class MembershipMonitorTest {
    @Test
    void failure_of_the_monitor_thread_fails_the_node() throws Exception {
        CompletableFuture<String> failure = new CompletableFuture<>();
        MembershipMonitor watch = new MembershipMonitor(
                new Identity(77, new NodeId(1), 5),
                Wire.PLAIN,
                () -> {
                    throw new NoClassDefFoundError("simulated class loading failure");
                },
                (own, leader) -> {},
                () -> {},
                (reason, bug) -> failure.complete(reason));
        try (watch) {
            watch.start();
            assertThat(failure.get()).startsWith("membership-watch: ").contains("NoClassDefFoundError");
        }
    }
}
