package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Listens at the peer port of a node without a log, to learn whether an existing cluster counts it as a member. */
final class CallerListener {
    /** The timeout for each read of a handshake. Connections are handled one at a time, so it must be short. */
    private static final int READ_MILLIS_MAX = 500;

    private final ServerSocket server;
    private final Wire wire;

    CallerListener(ServerSocket server, Wire wire) {
        this.server = server;
        this.wire = wire;
    }

    /** See {@link TcpTransport#awaitCaller}. */
    @Nullable
    Address await(NodeId self, Duration time) throws IOException {
        long end = System.nanoTime() + time.toNanos();
        try {
            for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
                server.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(left) + 1);
                Address caller = identify(server.accept(), self);
                if (caller != null) {
                    return caller;
                }
            }
            return null;
        } catch (SocketTimeoutException none) {
            return null;
        } finally {
            server.setSoTimeout(0);
        }
    }

    private @Nullable Address identify(Socket socket, NodeId self) {
        try (socket) {
            socket.setSoTimeout(READ_MILLIS_MAX);
            Socket talk = wire.accepted(socket);
            Handshake hello = Handshake.decode(talk.getInputStream().readNBytes(Handshake.BYTES));
            boolean isMember = hello.to().equals(self)
                    && hello.peerPort() != 0
                    && wire.objection(talk, hello.from().nodeId()) == null;
            return isMember ? PeerLinks.addressOf(hello, socket) : null;
        } catch (IOException | CodecException notAPeer) {
            return null;
        }
    }
}
