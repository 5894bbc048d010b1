package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.codec.Fuzz;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.codec.Mutator;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.ReadIndex;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.sim.junit.OnMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends corrupt handshakes and frames to a running transport. */
@Tag("live")
@OnMachine
class ConnectionFuzzTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Identity PEER = new Identity(77, TWO, 22);

    @Test
    void transport_survives_fuzzed_connections(@TempDir Path directory) throws Exception {
        List<Message> received = new CopyOnWriteArrayList<>();
        AtomicLong failures = new AtomicLong();
        TcpTransport transport = new TcpTransport(
                new Address("127.0.0.1", 0),
                Wire.PLAIN,
                Map.of(),
                line -> {},
                (reason, bug) -> failures.incrementAndGet());
        try (transport) {
            transport.start(
                    new Identity(77, ONE, 11),
                    8080,
                    KnownPeers.open(directory),
                    (from, message) -> received.add(message));
            ByteArrayOutputStream talk = new ByteArrayOutputStream();
            talk.write(new Handshake(PEER, ONE, 0, 0).encode());
            talk.write(MessageCodec.encode(77, new ReadIndex(TWO, ONE, Bytes.wrap(new byte[20]))));
            List<byte[]> valid = List.of(talk.toByteArray());
            for (int i = 0; i < Math.min(10_000, Fuzz.INPUTS / 10); i++) {
                say(transport.port(), new Mutator(new SplittableRandom(i)).mutate(valid));
            }
            Heartbeat heartbeat = new Heartbeat(TWO, ONE, 5, 0, 0, 0);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), transport.port())) {
                socket.getOutputStream().write(new Handshake(PEER, ONE, 0, 0).encode());
                socket.getOutputStream().write(MessageCodec.encode(77, heartbeat));
                eventually("a valid message is received", () -> received.contains(heartbeat));
            }
            assertThat(failures).hasValue(0);
            eventually(
                    "the connection threads have ended",
                    () -> Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> thread.getName().startsWith("from-"))
                                    .count()
                            <= 1);
        }
    }

    private static void say(int port, byte[] input) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(input);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            // The transport may close a connection before it has read all of the input.
        }
    }
}
