package dev.ariadne.scenarios.live;

import dev.ariadne.raft.host.Address;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy between the nodes of a cluster, which can delay or block the traffic on each link.
 *
 * <p>Each ordered pair of nodes has its own loopback address, at which node {@code from} reaches node {@code to} on the
 * usual ports. The proxy connects to the target from the address of the reverse pair, so a node that connects back to
 * the source address also goes through the proxy.
 */
final class FaultProxy implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;

    /** The maximum number of chunks buffered in one direction of a connection. Beyond that, the sender blocks. */
    private static final int PIECES_MAX = 64;

    private static final int CONNECT_MILLIS_MAX = 1_000;

    /** The bytes returned by one read, and the time of their arrival. An empty piece marks the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Piece(byte[] bytes, long cameNanos) {}

    /** A route from one node to a port of another node. */
    private record Way(int from, int to, int port) {}

    private final Map<Integer, ProxyLink> wires = new TreeMap<>();
    private final Selector selector;

    /** All open sockets. */
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** Starts listening for all members and spare nodes. */
    FaultProxy(ClusterFile cluster) throws IOException {
        selector = Selector.open();
        int nodes = cluster.places().size();
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                wires.put(key(from, to), new ProxyLink());
                if (from != to) {
                    listen(from, to, cluster.place(to).peers());
                    listen(from, to, cluster.place(to).clients());
                }
            }
        }
        startThread("proxy", this::accept);
    }

    /**
     * Returns whether loopback addresses other than 127.0.0.1 work. Systems other than Linux may need configuration.
     */
    static boolean isPossible() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(host(1, 2)))) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the address at which node {@code from} reaches node {@code to}. */
    static String host(int from, int to) {
        return from == to ? ClusterFile.HOST : "127.77." + from + "." + to;
    }

    /** Returns the link that carries traffic from one node to another. */
    ProxyLink wire(int from, int to) {
        return wires.getOrDefault(key(from, to), new ProxyLink());
    }

    /** Restores all links. */
    void heal() {
        wires.values().forEach(wire -> wire.set(ProxyLink.Quality.GOOD));
    }

    private static int key(int from, int to) {
        return from << 8 | to;
    }

    private void listen(int from, int to, Address address) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        channel.bind(new InetSocketAddress(host(from, to), address.port()));
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_ACCEPT, new Way(from, to, address.port()));
    }

    private void accept() {
        try {
            while (selector.isOpen()) {
                selector.select(key -> {
                    try {
                        SocketChannel accepted = ((ServerSocketChannel) key.channel()).accept();
                        if (accepted != null) {
                            Way way = (Way) key.attachment();
                            startThread("proxy-" + way.from() + "-" + way.to(), () -> connect(accepted.socket(), way));
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        } catch (ClosedSelectorException closed) {
            return;
        } catch (IOException | UncheckedIOException e) {
            if (selector.isOpen()) {
                throw new AssertionError("the proxy failed to accept a connection", e);
            }
        }
    }

    private void connect(Socket dialled, Way way) {
        ProxyLink forth = wire(way.from(), way.to());
        ProxyLink back = wire(way.to(), way.from());
        Socket answering = new Socket();
        sockets.add(dialled);
        sockets.add(answering);
        try {
            forth.pass(System.nanoTime(), 0);
            answering.bind(new InetSocketAddress(host(way.to(), way.from()), 0));
            answering.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), way.port()), CONNECT_MILLIS_MAX);
            dialled.setTcpNoDelay(true);
            answering.setTcpNoDelay(true);
        } catch (IOException | InterruptedException unreachable) {
            close(dialled);
            close(answering);
            return;
        }
        carry(dialled, answering, forth);
        carry(answering, dialled, back);
    }

    private void carry(Socket from, Socket to, ProxyLink wire) {
        BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(PIECES_MAX);
        startThread("proxy-in", () -> read(from, pieces));
        startThread("proxy-out", () -> write(to, pieces, wire));
    }

    private static void read(Socket from, BlockingQueue<Piece> pieces) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            try (InputStream in = from.getInputStream()) {
                for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                    pieces.put(new Piece(Arrays.copyOf(buffer, n), System.nanoTime()));
                }
            } catch (IOException gone) {
                // A reset ends the stream too.
            }
            pieces.put(new Piece(new byte[0], System.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Forwards pieces to the socket. The end of the stream is delayed by the link, like any data. */
    private void write(Socket to, BlockingQueue<Piece> pieces, ProxyLink wire) {
        try {
            for (Piece piece = pieces.take(); piece.bytes.length > 0; piece = pieces.take()) {
                wire.pass(piece.cameNanos, piece.bytes.length);
                send(to, piece);
            }
            wire.pass(System.nanoTime(), 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close(to);
        }
    }

    /** Drops the piece if the receiver has disconnected. The opposite direction propagates the disconnect. */
    private static void send(Socket to, Piece piece) {
        try {
            to.getOutputStream().write(piece.bytes);
        } catch (IOException gone) {
            return;
        }
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new AssertionError("a socket without SO_LINGER closes at once", e);
        }
    }

    private static void startThread(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            for (SelectionKey key : List.copyOf(selector.keys())) {
                key.channel().close();
            }
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        heal();
        sockets.forEach(this::close);
    }
}
