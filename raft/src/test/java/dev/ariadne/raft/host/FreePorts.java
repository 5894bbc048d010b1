package dev.ariadne.raft.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses ports for nodes that are restarted. The ports are below the ephemeral range, because an outgoing connection
 * could otherwise take a node's port while the node is down.
 */
final class FreePorts {
    private FreePorts() {}

    static List<Integer> choose(int count) {
        List<Integer> ports = new ArrayList<>();
        for (int port = ThreadLocalRandom.current().nextInt(12_000, 30_000); ports.size() < count; port++) {
            if (isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
