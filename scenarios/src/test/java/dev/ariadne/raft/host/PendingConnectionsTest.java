package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
@OnMachine
@Tag("rotated")
class PendingConnectionsTest {
    @Test
    void connection_without_a_timely_handshake_is_closed() {
        try (PendingConnections pending = new PendingConnections(20)) {
            Socket silent = new Socket();
            Socket known = new Socket();
            pending.enter(known);
            pending.leave(known);
            pending.enter(silent);
            eventually("the connection is closed", silent::isClosed);
            assertThat(known.isClosed()).isFalse();
        }
    }

    @Test
    void connection_beyond_the_limit_evicts_the_oldest() {
        List<Socket> sockets = new ArrayList<>();
        PendingConnections pending = new PendingConnections(60_000);
        for (int i = 0; i < PendingConnections.WAITING_MAX + 2; i++) {
            sockets.add(new Socket());
            pending.enter(sockets.get(i));
        }
        assertThat(sockets.stream().map(Socket::isClosed))
                .startsWith(true, true, false)
                .endsWith(false);
        pending.close();
        assertThat(sockets).allMatch(Socket::isClosed);
        Socket late = new Socket();
        pending.enter(late);
        assertThat(late.isClosed()).isTrue();
    }

    /** In this test, the threads that would serve the connections are never started. */
    @Test
    void connection_counts_as_pending_before_its_thread_starts(@TempDir Path directory) throws IOException {
        Address here = new Address("127.0.0.1", 0);
        TcpTransport transport = new TcpTransport(
                here,
                Wire.PLAIN,
                Map.of(),
                refusal -> {},
                (reason, bug) -> {},
                PendingConnectionsTest::startUnlessItServes);
        List<Socket> crowd = new ArrayList<>();
        try (transport) {
            transport.start(new Identity(7, NodeId.of(1), 1), 0, KnownPeers.open(directory), (from, message) -> {});
            for (int i = 0; i <= PendingConnections.WAITING_MAX; i++) {
                crowd.add(new Socket(InetAddress.getLoopbackAddress(), transport.port()));
            }
            crowd.get(0).setSoTimeout(20_000);
            assertThat(crowd.get(0).getInputStream().read())
                    .as("the oldest connection was closed")
                    .isEqualTo(-1);
        } finally {
            for (Socket socket : crowd) {
                socket.close();
            }
        }
    }

    private static void startUnlessItServes(Thread thread) {
        if (!thread.getName().startsWith("from-")) {
            thread.start();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no limit on open files.")
    void limit_is_a_share_of_the_open_file_limit() {
        assertThat(OpenFiles.share(1, 64)).isEqualTo(64);
        assertThat(OpenFiles.share(Integer.MAX_VALUE, 64)).isZero();
        assertThat(PendingConnections.WAITING_MAX).isEqualTo(OpenFiles.share(8, 64));
    }
}
