package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.codec.CodecException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@Tag("rotated")
class RosterTest extends TransportFixture {
    private static final Roster ROSTER = new Roster(SELF, 8080, MEMBERSHIP);

    /** The offset after the welcome byte and the length. */
    private static final int START = Byte.BYTES + Integer.BYTES;

    @BeforeEach
    void start() throws IOException {
        membership = MEMBERSHIP;
        transport =
                new TcpTransport(new Address("127.0.0.1", 0), Wire.PLAIN, Map.of(), refusals::add, (reason, bug) -> {});
        open.push(transport);
        startTransport();
    }

    @Test
    void any_client_can_request_the_roster() throws IOException {
        assertThat(ask(transport.port())).isEqualTo(ROSTER);
        assertThat(ask(transport.port())).isEqualTo(ROSTER);
    }

    @Test
    void node_that_does_not_know_its_cluster_rejects_the_request() {
        membership = null;
        refuses(transport.port(), "node 1 does not know its cluster yet");
    }

    @Test
    void unreachable_node_causes_a_one_line_error() throws IOException {
        int port = transport.port();
        transport.close();
        refuses(port, "Connection refused");
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread rude = new Thread(() -> {
                try {
                    other.accept().close();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            rude.start();
            refuses(other.getLocalPort(), "");
        }
    }

    @Test
    void corrupt_response_is_rejected() {
        byte[] whole = ROSTER.encode();
        byte[] roster = Arrays.copyOfRange(whole, START, whole.length);
        for (int i = 0; i < roster.length; i++) {
            byte[] flipped = roster.clone();
            flipped[i] ^= 1;
            assertThatThrownBy(() -> Roster.decode(flipped)).isInstanceOf(CodecException.class);
            byte[] cut = Arrays.copyOf(roster, i);
            assertThatThrownBy(() -> Roster.decode(cut)).isInstanceOf(CodecException.class);
        }
    }

    private static Roster ask(int port) throws IOException {
        return Roster.ask(new Address("127.0.0.1", port), Wire.PLAIN, 5_000);
    }

    private static void refuses(int port, String reason) {
        assertThatThrownBy(() -> ask(port))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("at 127.0.0.1:" + port + ": " + reason)
                .satisfies(e -> assertThat(e.getMessage()).hasLineCount(1));
    }
}
