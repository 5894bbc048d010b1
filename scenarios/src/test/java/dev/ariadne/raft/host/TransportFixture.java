package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.sim.junit.OnMachine;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 is a real transport that is configured with the address of node 2. The test simulates all other nodes. */
@OnMachine
abstract class TransportFixture {
    static final NodeId ONE = NodeId.of(1);
    static final NodeId TWO = NodeId.of(2);
    static final Identity SELF = new Identity(77, ONE, 11);
    static final Identity PEER = new Identity(77, TWO, 22);
    static final Snapshot MEMBERSHIP = new Snapshot(
            new EntryId(3, 14), Configuration.of(1), AddressBook.of(ONE, new Contact("127.0.0.1:9021", 11)));

    @TempDir
    Path directory;

    /** The sockets and transports that are closed after the test. */
    final Deque<Closeable> open = new ArrayDeque<>();

    final List<Message> received = new CopyOnWriteArrayList<>();
    final List<String> refusals = new CopyOnWriteArrayList<>();
    ServerSocket two;
    TcpTransport transport;

    /** The membership that the transport reports in its roster. */
    volatile @Nullable Snapshot membership;

    @BeforeEach
    void listenAsNodeTwo() throws IOException {
        two = listen();
    }

    @AfterEach
    void closeAll() throws IOException {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    void createTransport(Wire wire) throws IOException {
        transport = new TcpTransport(
                new Address("127.0.0.1", 0), wire, Map.of(TWO, address(two)), refusals::add, (reason, bug) -> {
                    throw new AssertionError(reason, bug);
                });
        open.push(transport);
    }

    void startTransport() throws IOException {
        transport.start(SELF, 8080, KnownPeers.open(directory), new Receiver() {
            @Override
            public void receive(Identity from, Message message) {
                received.add(message);
            }

            @Override
            public @Nullable Snapshot membership() {
                return membership;
            }
        });
    }

    ServerSocket listen() throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        server.setSoTimeout(10_000);
        open.push(server);
        return server;
    }

    static Address address(ServerSocket server) {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    /** Opens a connection to the transport. */
    Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), transport.port());
        open.push(socket);
        socket.setSoTimeout(10_000);
        return socket;
    }

    Socket dial(byte[] hello) throws IOException {
        Socket socket = connect();
        socket.getOutputStream().write(hello);
        return socket;
    }

    /** Connects to the transport, and checks that it accepts the handshake. */
    Socket welcomed(Handshake hello) throws IOException {
        Socket socket = dial(hello.encode());
        assertThat(socket.getInputStream().read()).isEqualTo(PeerLink.WELCOME);
        assertThat(socket.getInputStream().readNBytes(Handshake.BYTES))
                .isEqualTo(new Handshake(SELF, hello.from().nodeId(), 0, 8080)
                        .asResponse()
                        .encode());
        return socket;
    }

    void refused(Handshake hello, String line) throws IOException {
        refused(hello.encode(), line);
    }

    /** Connects to the transport, and checks that it rejects the handshake with the given line. */
    void refused(byte[] hello, String line) throws IOException {
        try (Socket socket = dial(hello)) {
            assertThat(socket.getInputStream().read()).isEqualTo(PeerLink.REFUSED);
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .isEqualTo(line);
        }
        assertThat(refusals).contains(line);
    }

    /** Accepts the transport's connection, checks the peer port in its handshake, and responds with the given one. */
    Socket accept(ServerSocket server, int peerPort, Handshake welcome) throws IOException {
        server.setSoTimeout(10_000);
        Socket socket = server.accept();
        open.push(socket);
        socket.setSoTimeout(10_000);
        assertThat(socket.getInputStream().readNBytes(Handshake.BYTES))
                .isEqualTo(new Handshake(SELF, welcome.from().nodeId(), peerPort, 8080).encode());
        socket.getOutputStream().write(PeerLink.WELCOME);
        socket.getOutputStream().write(welcome.encode());
        return socket;
    }

    /** Sends a message until it arrives on the socket. */
    void arrives(Socket socket, Message message) throws IOException {
        byte[] frame = MessageCodec.encode(77, message);
        eventually("a message gets through", () -> {
            transport.send(message);
            return available(socket) >= frame.length;
        });
        assertThat(socket.getInputStream().readNBytes(frame.length)).isEqualTo(frame);
    }

    static int available(Socket socket) {
        try {
            return socket.getInputStream().available();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
