package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.sim.junit.OnMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client with access to the peer ports must not be able to stall the cluster. */
@Tag("live")
@OnMachine
class HostilePeersTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId NINE = NodeId.of(9);

    @TempDir
    Path directory;

    @Test
    void cluster_makes_progress_despite_hostile_connections() throws Exception {
        List<String> expected = new ArrayList<>();
        List<Socket> open = new ArrayList<>();
        try (TcpCluster cluster = new TcpCluster(directory)) {
            cluster.propose(0, 10, expected);
            Identity guest = new Identity(TcpNode.CLUSTER, NINE, 1);
            for (int id = 1; id <= 3; id++) {
                NodeId node = NodeId.of(id);
                open.addAll(crowd(cluster.address(id)));
                says(open, cluster.address(id), new Handshake(new Identity(TcpNode.CLUSTER + 1, NINE, 1), node, 0, 0));
                says(open, cluster.address(id), new Handshake(guest, NodeId.of(8), 0, 0));
                says(open, cluster.address(id), new Handshake(guest, node, 0, 0), new byte[] {
                    'A', 'R', 0, 1, 127, 0, 0, 0
                });
                says(open, cluster.address(id), new Handshake(guest, node, 0, 0), new byte[] {'A', 'R', 0, 1, 3, 0, 0, 0
                });
            }
            cluster.propose(10, 50, expected);
            cluster.everyone_has(expected);
            assertThat(cluster.node(1).refusals)
                    .contains("node 9 incarnation 1 of cluster 78 does not belong to cluster 77")
                    .contains("node 9 tried to connect to node 8, but this is node " + ONE);
            assertThat(cluster.nodes.values()).allMatch(node -> node.failures.isEmpty());
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    /** Opens more connections than may be pending, each of which sends an incomplete handshake. */
    private static List<Socket> crowd(Address address) throws IOException {
        List<Socket> crowd = new ArrayList<>();
        for (int i = 0; i < 2 * PendingConnections.WAITING_MAX; i++) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.port());
            socket.getOutputStream().write('A');
            crowd.add(socket);
        }
        return crowd;
    }

    private static void says(List<Socket> open, Address address, Handshake hello, byte... more) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.port());
        open.add(socket);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(hello.encode());
        out.write(more);
        socket.getOutputStream().write(out.toByteArray());
    }
}
