package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
@Tag("rotated")
class TcpTransportTest extends TransportFixture {
    private static final Handshake HELLO = new Handshake(PEER, ONE, 0, 0);

    @BeforeEach
    void start() throws IOException {
        createTransport(Wire.PLAIN);
        startTransport();
    }

    @Test
    void port_in_use_causes_a_one_line_error() {
        Address taken = address(two);
        assertThatThrownBy(() -> new TcpTransport(taken, Wire.PLAIN, Map.of(), refusals::add, (reason, bug) -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot listen at " + taken + " for other nodes: Address already in use");
    }

    @Test
    void port_is_free_after_close() throws IOException {
        Address listen = new Address("127.0.0.1", transport.port());
        for (int i = 0; i < 300; i++) {
            transport.close();
            transport = new TcpTransport(listen, Wire.PLAIN, Map.of(), refusals::add, (reason, bug) -> {});
            open.push(transport);
            startTransport();
        }
    }

    @Test
    void messages_arrive_after_the_handshake() throws IOException {
        Heartbeat heartbeat = new Heartbeat(TWO, ONE, 5, 0, 0, 0);
        try (Socket socket = welcomed(new Handshake(PEER, ONE, 0, 9121))) {
            socket.getOutputStream().write(MessageCodec.encode(77, heartbeat));
            eventually("it arrives", () -> received.contains(heartbeat));
        }
        assertThat(transport.clientAddress(TWO)).isEqualTo(new Address("127.0.0.1", 9121));
    }

    @Test
    void invalid_handshakes_are_rejected_with_one_line() throws IOException {
        refused(
                new Handshake(new Identity(78, TWO, 22), ONE, 0, 0),
                "node 2 incarnation 22 of cluster 78 does not belong to cluster 77");
        refused(new Handshake(PEER, NodeId.of(3), 0, 0), "node 2 tried to connect to node 3, but this is node 1");
        refused(new Handshake(new Identity(77, ONE, 22), ONE, 0, 0), "another node also has ID 1");
        byte[] damaged = HELLO.encode();
        damaged[20] ^= 1;
        refused(damaged, "the client at /127.0.0.1 is not a Raft peer: the handshake does not match its checksum");
        refused(new byte[Handshake.BYTES], "the client at /127.0.0.1 is not a Raft peer: invalid handshake magic 0");
    }

    @Test
    void peer_that_sends_more_than_the_handshake_still_receives_the_rejection() throws IOException {
        byte[] more = Arrays.copyOf(new Handshake(PEER, NodeId.of(3), 0, 0).encode(), 100_000);
        refused(more, "node 2 tried to connect to node 3, but this is node 1");
    }

    @Test
    void different_incarnation_is_rejected_even_after_a_restart() throws IOException {
        welcomed(HELLO);
        String line = "node 2 lost its disk: it came back as incarnation 23;"
                + " remove it from the cluster and add it again with this incarnation";
        refused(new Handshake(new Identity(77, TWO, 23), ONE, 0, 0), line);
        transport.close();
        start();
        refusals.clear();
        refused(new Handshake(new Identity(77, TWO, 23), ONE, 0, 0), line);
    }

    @Test
    void outgoing_connection_checks_the_cluster_of_the_peer() throws IOException {
        hangs_up_on(new Handshake(new Identity(78, TWO, 22), ONE, 0, 0));
        assertThat(refusals).containsExactly("node 2 incarnation 22 of cluster 78 does not belong to cluster 77");
    }

    @Test
    void outgoing_connection_is_closed_if_the_incarnation_has_changed() throws IOException {
        welcomed(HELLO);
        hangs_up_on(new Handshake(new Identity(77, TWO, 23), ONE, 0, 0));
        assertThat(refusals)
                .containsExactly("node 2 lost its disk: it came back as incarnation 23;"
                        + " remove it from the cluster and add it again with this incarnation");
    }

    @Test
    void unanswered_handshake_is_aborted_once_when_the_peer_connects() throws IOException {
        assertThat(secondsUntilHandshakeIsAbandoned()).isLessThan(1.5);
        assertThat(secondsUntilHandshakeIsAbandoned()).isGreaterThan(4.5);
    }

    private double secondsUntilHandshakeIsAbandoned() throws IOException {
        try (Socket silent = two.accept()) {
            long start = System.nanoTime();
            welcomed(HELLO);
            assertThat(silent.getInputStream().readAllBytes()).hasSize(Handshake.BYTES);
            return (System.nanoTime() - start) / 1e9;
        }
    }

    private void hangs_up_on(Handshake welcome) throws IOException {
        assertThat(accept(two, transport.port(), welcome).getInputStream().read())
                .isEqualTo(-1);
        eventually("the rejection is reported", () -> !refusals.isEmpty()); // a timer may have closed the socket first
    }

    @Test
    void corrupt_frame_closes_the_connection_and_is_counted() throws IOException {
        byte[] flipped = MessageCodec.encode(77, new Heartbeat(TWO, ONE, 5, 0, 0, 0));
        flipped[flipped.length - 1] ^= 1;
        ends_the_connection(flipped);
        ends_the_connection(MessageCodec.encode(77, new Heartbeat(NodeId.of(3), ONE, 5, 0, 0, 0)));
        ends_the_connection(MessageCodec.encode(77, new Heartbeat(TWO, NodeId.of(3), 5, 0, 0, 0)));
        ends_the_connection("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
        ends_the_connection(new byte[] {'A', 'R', 0, 1, 4, 0, 0, 0});
        eventually("all are counted", () -> transport.damagedFrames() == 5);
        assertThat(received).isEmpty();
    }

    /** The data far exceeds the queue and the socket buffers, so a blocking sender would hang. */
    @Test
    void peer_that_does_not_read_does_not_block_the_sender() throws IOException {
        Entry entry = Entry.normal(1, 1, Bytes.wrap(new byte[1 << 16]));
        Message message = new AppendEntries(ONE, TWO, 1, EntryId.ZERO, List.of(entry), 0);
        accept(two, transport.port(), HELLO);
        eventually("the queue is full", () -> {
            for (int i = 0; i < 1000; i++) {
                transport.send(message);
            }
            return transport.droppedMessages() > 0;
        });
    }

    @Test
    void messages_queued_for_a_slow_peer_arrive_intact_and_in_order() throws Exception {
        Entry entry = Entry.normal(1, 1, Bytes.wrap(new byte[1 << 16]));
        try (Socket slow = accept(two, transport.port(), HELLO)) {
            DataInputStream in = new DataInputStream(slow.getInputStream());
            AtomicLong sent = new AtomicLong();
            Runnable send = () -> transport.send(
                    new AppendEntries(ONE, TWO, 1, EntryId.ZERO, List.of(entry), sent.incrementAndGet()));
            eventually("it is connected", () -> {
                send.run();
                return available(slow) > 0;
            });
            for (int i = 0; i < 500; i++) {
                send.run();
            }
            long last = 0;
            while (last < sent.get()) {
                AppendEntries next = (AppendEntries) MessageCodec.decode(77, TcpTransport.readFrame(in));
                assertThat(next.commit()).isEqualTo(last == 0 ? next.commit() : last + 1);
                assertThat(next.entries()).containsExactly(entry);
                last = next.commit();
            }
        }
        assertThat(transport.droppedMessages()).isZero();
    }

    @Test
    void transport_reconnects_to_a_restarted_peer() throws IOException {
        for (int life = 0; life < 3; life++) {
            try (Socket socket = accept(two, transport.port(), HELLO)) {
                arrives(socket, new Heartbeat(ONE, TWO, 1, life, 0, 0));
            }
        }
    }

    private void ends_the_connection(byte[] frame) throws IOException {
        try (Socket socket = welcomed(HELLO)) {
            socket.getOutputStream().write(frame);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void node_that_missed_a_move_reaches_the_member_at_its_committed_address(@TempDir Path other) throws IOException {
        two.close();
        TcpTransport moved = new TcpTransport(
                new Address("127.0.0.1", 0),
                Wire.PLAIN,
                Map.of(ONE, new Address("127.0.0.1", transport.port())),
                refusals::add,
                (reason, bug) -> {});
        open.push(moved);
        moved.start(PEER, 0, KnownPeers.open(other), new Receiver() {
            @Override
            public void receive(Identity from, Message message) {
                received.add(message);
            }

            @Override
            public Snapshot membership() {
                return new Snapshot(
                        new EntryId(3, 14),
                        Configuration.of(2),
                        AddressBook.of(TWO, new Contact("127.0.0.1:" + moved.port(), 22)));
            }
        });
        eventually("only node 2 reaches its peer", () -> {
            moved.send(new Heartbeat(TWO, ONE, 5, 0, 0, 0));
            return !received.isEmpty() && transport.trouble(TWO) != null;
        });

        transport.followMoves(77, 15);
        assertThat(refusals).as("an older membership changes no link").noneMatch(line -> line.contains("has moved"));

        transport.followMoves(77, 13);
        Heartbeat heartbeat = new Heartbeat(ONE, TWO, 5, 0, 0, 0);
        eventually("node 1 reaches node 2", () -> {
            transport.send(heartbeat);
            return received.contains(heartbeat);
        });
    }

    @Test
    void pending_move_redirects_only_a_failed_link_and_only_until_it_is_discarded(@TempDir Path other)
            throws IOException {
        TcpTransport moved = startPeer(PEER, other);
        Map<NodeId, Contact> moves = moveTo(moved);
        try (Socket old = accept(two, transport.port(), HELLO)) {
            arrives(old, new Heartbeat(ONE, TWO, 5, 0, 0, 0));
            transport.followPendingMoves(77, moves);
            assertThat(refusals).as("the old address works").isEmpty();
        }
        awaitRedirection(moves);

        transport.followPendingMoves(77, Map.of());
        assertThatOldAddressIsDialled();
    }

    @Test
    void link_returns_to_the_old_address_if_the_address_of_a_pending_move_fails(@TempDir Path other)
            throws IOException {
        TcpTransport moved = startPeer(PEER, other);
        Map<NodeId, Contact> moves = moveTo(moved);
        awaitRedirection(moves);

        moved.close();
        eventually("the new address fails", () -> transport.trouble(TWO) != null);
        transport.followPendingMoves(77, moves);
        assertThatOldAddressIsDialled();
    }

    @Test
    void pending_move_is_not_followed_to_another_node(@TempDir Path others) throws IOException {
        two.close();
        eventually("the old address fails", () -> transport.trouble(TWO) != null);
        for (Identity other :
                List.of(new Identity(78, TWO, 22), new Identity(77, NodeId.of(3), 22), new Identity(77, TWO, 23))) {
            transport.followPendingMoves(77, moveTo(startPeer(other, Files.createTempDirectory(others, "peer"))));
            assertThat(refusals).as("%s", other).isEmpty();
        }
    }

    /** Starts a transport that responds to queries and dials no node. */
    private TcpTransport startPeer(Identity identity, Path data) throws IOException {
        TcpTransport peer =
                new TcpTransport(new Address("127.0.0.1", 0), Wire.PLAIN, Map.of(), line -> {}, (reason, bug) -> {});
        open.push(peer);
        peer.start(identity, 0, KnownPeers.open(data), new Receiver() {
            @Override
            public void receive(Identity from, Message message) {
                received.add(message);
            }

            @Override
            public Snapshot membership() {
                return MEMBERSHIP;
            }
        });
        return peer;
    }

    private static Map<NodeId, Contact> moveTo(TcpTransport peer) {
        return Map.of(TWO, new Contact("127.0.0.1:" + peer.port(), 22));
    }

    /** Closes the old address of node 2, and waits until a message arrives at the new address. */
    private void awaitRedirection(Map<NodeId, Contact> moves) throws IOException {
        two.close();
        Heartbeat heartbeat = new Heartbeat(ONE, TWO, 6, 0, 0, 0);
        eventually("node 1 reaches the new address", () -> {
            transport.followPendingMoves(77, moves);
            transport.send(heartbeat);
            return received.contains(heartbeat);
        });
    }

    private void assertThatOldAddressIsDialled() {
        String refused = "node 2 at " + address(two) + " cannot be reached";
        eventually(
                "node 1 dials the old address",
                () -> String.valueOf(transport.trouble(TWO)).startsWith(refused));
    }
}
