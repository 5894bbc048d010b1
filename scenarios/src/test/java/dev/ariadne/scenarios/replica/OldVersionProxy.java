package dev.ariadne.scenarios.replica;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;

/** Makes a node look like a version without sessions, which closes the connection when it is queried for its format. */
final class OldVersionProxy {
    private static final byte[] FORMAT_QUERY = {'A', 'F', 0, 1};

    /** Whether the proxy passes the query on. */
    volatile boolean upgraded;

    /** Starts to forward the connections of one local port to another. Only code on the machine may call this. */
    OldVersionProxy(int port, int nodePort) throws IOException {
        ServerSocket server = new ServerSocket(port);
        new Thread(() -> accept(server, nodePort)).start();
    }

    private void accept(ServerSocket server, int nodePort) {
        try (server) {
            while (true) {
                Socket peer = server.accept();
                Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort);
                new Thread(() -> copy(peer, node)).start();
                new Thread(() -> copy(node, peer)).start();
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[4096];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                if (!upgraded && Arrays.equals(buffer, 0, count, FORMAT_QUERY, 0, FORMAT_QUERY.length)) {
                    return;
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException closed) {
            // The thread for the other direction has closed both sockets.
        }
    }
}
