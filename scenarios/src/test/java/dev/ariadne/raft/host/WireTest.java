package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a transport that uses TLS. */
@Tag("live")
@Tag("rotated")
class WireTest extends TransportFixture {
    private TestAuthority ours;

    @BeforeEach
    void start() throws IOException {
        ours = new TestAuthority(directory, "ours");
        createTransport(wire(ours.sign("node-1")));
        membership = MEMBERSHIP;
        startTransport();
    }

    @Test
    void messages_arrive_from_a_peer_with_a_valid_certificate() throws IOException {
        Heartbeat heartbeat = new Heartbeat(TWO, ONE, 5, 0, 0, 0);
        try (Socket socket = dial(ours.sign("node-2"))) {
            assertThat(introduced(socket)).isEqualTo(PeerLink.WELCOME);
            socket.getOutputStream().write(MessageCodec.encode(77, heartbeat));
            eventually("it arrives", () -> received.contains(heartbeat));
        }
        assertThat(Roster.ask(address(), wire(ours.sign("node-2")), 5_000).from())
                .isEqualTo(SELF);
    }

    @Test
    void link_reconnects_if_its_peer_falls_silent_while_a_write_is_blocked() throws IOException {
        Entry entry = Entry.normal(1, 1, Bytes.wrap(new byte[1 << 20]));
        try (Socket socket = two.accept()) {
            Socket talk = wire(ours.sign("node-2")).accepted(socket);
            talk.getInputStream().readNBytes(Handshake.BYTES);
            talk.getOutputStream().write(PeerLink.WELCOME);
            talk.getOutputStream()
                    .write(new Handshake(PEER, ONE, 0, 0).asResponse().encode());
            assertThat(talk.getInputStream().read()).isEqualTo(PeerInput.PING);
            for (int i = 0; i < 50; i++) {
                transport.send(new Message.AppendEntries(ONE, TWO, 1, EntryId.ZERO, List.of(entry), 0));
            }
            try (Socket second = two.accept()) {
                assertThat(second.getPort()).isNotEqualTo(socket.getPort());
                assertThat(transport.trouble(TWO)).endsWith("it has not responded for 2000 ms");
            }
        }
    }

    @Test
    void incoming_connection_acknowledges_a_ping_and_is_closed_when_the_pings_stop() throws IOException {
        try (Socket socket = dial(ours.sign("node-2"))) {
            assertThat(introduced(socket)).isEqualTo(PeerLink.WELCOME);
            socket.setSoTimeout(40_000);
            socket.getOutputStream().write(PeerInput.PING);
            assertThat(socket.getInputStream().readAllBytes()).hasSize(1);
        }
    }

    /** An idle link checks its connection with a read that normally times out, which must not break the connection. */
    @Test
    void messages_still_arrive_after_an_idle_period() throws Exception {
        try (Socket socket = two.accept()) {
            Socket talk = wire(ours.sign("node-2")).accepted(socket);
            DataInputStream in = new DataInputStream(talk.getInputStream());
            in.readNBytes(Handshake.BYTES);
            talk.getOutputStream().write(PeerLink.WELCOME);
            talk.getOutputStream().write(new Handshake(PEER, ONE, 0, 0).encode());
            for (int i = 0; i < 3; i++) {
                Heartbeat heartbeat = new Heartbeat(ONE, TWO, 1, i, 0, 0);
                byte[] frame = MessageCodec.encode(77, heartbeat);
                CompletableFuture<byte[]> arrived = CompletableFuture.supplyAsync(() -> read(in, frame.length));
                eventually("a message gets through", () -> {
                    if (!arrived.isDone()) {
                        transport.send(heartbeat);
                    }
                    return arrived.isDone();
                });
                assertThat(arrived.join()).isNotEmpty();
                socket.setSoTimeout(PeerLink.PING_MILLIS + 150);
                while (in.available() > 0 || !quiet(in)) {
                    in.skipNBytes(in.available());
                }
                socket.setSoTimeout(0);
            }
        }
        assertThat(refusals).isEmpty();
    }

    private static byte[] read(DataInputStream in, int bytes) {
        try {
            return in.readNBytes(bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean quiet(DataInputStream in) throws IOException {
        try {
            assertThat(in.read()).as("the connection stays open").isNotNegative();
            return false;
        } catch (java.net.SocketTimeoutException e) {
            return true;
        }
    }

    @Test
    void node_cannot_impersonate_another() throws IOException {
        String line = "the peer that claims to be node 2 has a certificate for [localhost, node-3], not for node-2";
        try (Socket socket = dial(ours.sign("node-3"))) {
            assertThat(introduced(socket)).isEqualTo(PeerLink.REFUSED);
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .isEqualTo(line);
        }
        assertThat(refusals).contains(line);
        try (Socket socket = two.accept()) {
            Socket talk = wire(ours.sign("node-3")).accepted(socket);
            assertThat(talk.getInputStream().read()).as("no data is sent to it").isEqualTo(-1);
        }
        eventually("reported", () -> refusals.contains("at 127.0.0.1:" + two.getLocalPort() + ": " + line));
        assertThatThrownBy(() -> Roster.ask(impostor(), wire(ours.sign("node-2")), 5_000))
                .hasMessageEndingWith(
                        "the peer that claims to be node 1 has a certificate for [localhost, node-3], not for node-1");
    }

    /** Responds to one roster request while claiming to be node 1. */
    private Address impostor() throws IOException {
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        byte[] answer = new Roster(SELF, 8080, MEMBERSHIP).encode();
        Wire wire = wire(ours.sign("node-3"));
        Thread thread = new Thread(() -> {
            try (server;
                    Socket socket = server.accept()) {
                Socket talk = wire.accepted(socket);
                talk.getInputStream().readNBytes(Integer.BYTES);
                talk.getOutputStream().write(answer);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        thread.start();
        return new Address("127.0.0.1", server.getLocalPort());
    }

    /** The other authority has the same name. */
    @Test
    void certificate_from_another_authority_is_rejected() throws IOException {
        TestAuthority theirs = new TestAuthority(Files.createDirectory(directory.resolve("theirs")), "ours");
        TestAuthority.Signed foreign = theirs.sign("node-2");
        refuses(
                Wire.tls(Pem.context(foreign.certificate(), foreign.key(), ours.certificate())),
                "the client at /127.0.0.1 is not a Raft peer: its certificate was issued by an untrusted authority");
        try (Socket socket = two.accept()) {
            assertThatThrownBy(() -> wire(theirs, foreign).accepted(socket)).isInstanceOf(IOException.class);
        }
        eventually(
                "told",
                () -> refusals.contains("node 2 at 127.0.0.1:" + two.getLocalPort()
                        + " cannot be reached securely: its certificate was issued by an untrusted authority"));
    }

    @Test
    void expired_certificate_is_rejected() throws IOException {
        refuses(
                wire(ours.signExpired("node-2")),
                "the client at /127.0.0.1 is not a Raft peer: its certificate has expired: NotAfter: ");
    }

    @Test
    void peer_without_a_certificate_or_without_tls_is_rejected() throws IOException {
        refuses(
                Wire.tls(Pem.context(null, null, ours.certificate())),
                "the client at /127.0.0.1 is not a Raft peer: it presented no certificate from the trusted authority");
        try (Socket plain = connect()) {
            plain.getOutputStream().write(new Handshake(PEER, ONE, 0, 0).encode());
            assertThat(plain.getInputStream().readAllBytes()).hasSizeLessThan(20);
        }
        eventually(
                "told",
                () -> refusals.contains(
                        "the client at /127.0.0.1 is not a Raft peer: Unsupported or unrecognized SSL message"));
    }

    private void refuses(Wire wire, String line) throws IOException {
        try (Socket socket = connect()) {
            assertThatThrownBy(() -> {
                        Socket talk = wire.dialled(socket);
                        introduced(talk);
                    })
                    .isInstanceOf(IOException.class);
        }
        eventually("reported", () -> refusals.stream().anyMatch(told -> told.startsWith(line)));
    }

    @Test
    void errors_name_the_invalid_pem_file() throws IOException {
        TestAuthority.Signed one = ours.sign("node-1");
        TestAuthority.Signed other = ours.sign("node-2");
        Path none = directory.resolve("none");
        Path letter = Files.writeString(directory.resolve("letter"), "Dear reader");
        Path old = Files.writeString(
                directory.resolve("old"), "-----BEGIN EC PRIVATE KEY-----\nAAAA\n-----END EC PRIVATE KEY-----\n");
        Path torn = Files.writeString(
                directory.resolve("torn"), "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
        Path authority = ours.certificate();
        says(none, one.key(), authority, "cannot read " + none + ": there is no such file");
        says(letter, one.key(), authority, letter + " holds no certificate in PEM form");
        says(torn, one.key(), authority, torn + " holds a certificate that cannot be read: ");
        says(one.certificate(), letter, authority, letter + " holds no RSA, EC or EdDSA key in PEM form");
        says(
                one.certificate(),
                old,
                authority,
                old + " holds an EC PRIVATE KEY, but an unencrypted PKCS#8 key is required");
        says(one.certificate(), other.key(), authority, other.key() + " is not the key of the certificate in ");
        says(one.certificate(), one.key(), letter, letter + " holds no certificate in PEM form");
    }

    private static void says(Path certificate, Path key, Path authority, String beginning) {
        assertThatThrownBy(() -> Pem.context(certificate, key, authority))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(beginning)
                .satisfies(e -> assertThat(e.getMessage()).hasLineCount(1));
    }

    private Wire wire(TestAuthority.Signed own) throws IOException {
        return wire(ours, own);
    }

    private static Wire wire(TestAuthority authority, TestAuthority.Signed own) throws IOException {
        return Wire.tls(authority.context(own));
    }

    private Address address() {
        return new Address("127.0.0.1", transport.port());
    }

    private SSLSocket dial(TestAuthority.Signed own) throws IOException {
        return (SSLSocket) wire(own).dialled(connect());
    }

    private static int introduced(Socket talk) throws IOException {
        talk.getOutputStream().write(new Handshake(PEER, ONE, 0, 0).encode());
        DataInputStream in = new DataInputStream(talk.getInputStream());
        int answer = in.readUnsignedByte();
        if (answer == PeerLink.WELCOME) {
            in.readNBytes(Handshake.BYTES);
        }
        return answer;
    }
}
