package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.Message.TimeoutNow;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@Tag("rotated")
class TcpTransportMembersTest extends TransportFixture {
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeId NINE = NodeId.of(9);

    private ServerSocket three;

    @BeforeEach
    void start() throws IOException {
        three = listen();
        begin(AddressBook.EMPTY);
    }

    private void begin(AddressBook book) throws IOException {
        createTransport(Wire.PLAIN);
        transport.members(book);
        startTransport();
    }

    // ---- outgoing connections

    @Test
    void configured_peers_are_used_until_the_membership_is_known() throws IOException {
        Socket byHand = accept(two, TWO, 22);
        transport.members(AddressBook.EMPTY);
        arrives(byHand, TWO);
        transport.members(book(ONE, 11, two).with(THREE, contact(three, 0)));
        ended(byHand);
        arrives(accept(three, THREE, 33), THREE);
        assertNoConnection(two);
    }

    @Test
    void member_that_moves_is_dialled_at_its_new_address() throws IOException {
        transport.members(book(TWO, 0, two));
        Socket before = accept(two, TWO, 22);
        transport.members(book(TWO, 0, three));
        ended(before);
        arrives(accept(three, TWO, 22), TWO);
        assertNoConnection(two);
    }

    @Test
    void unchanged_address_book_keeps_the_connections() throws IOException {
        Socket byHand = accept(two, TWO, 22);
        transport.members(book(TWO, 0, two));
        transport.members(book(TWO, 0, two));
        arrives(byHand, TWO);
    }

    @Test
    void recording_the_connected_incarnation_keeps_the_connections() throws IOException {
        transport.members(book(TWO, 0, two));
        Socket dialled = accept(two, TWO, 22);
        arrives(dialled, TWO);
        Socket called = welcomed(hello(TWO, 22, 0));
        transport.members(book(TWO, 22, two));
        called.getOutputStream().write(MessageCodec.encode(77, new Heartbeat(TWO, ONE, 9, 0, 0, 0)));
        eventually("the connection still delivers messages", () -> !received.isEmpty());
        arrives(dialled, TWO);
        transport.members(book(TWO, 22, three));
        ended(dialled);
        ended(called);
    }

    @Test
    void address_book_set_before_the_start_is_used() throws IOException {
        transport.close();
        begin(book(THREE, 0, three));
        arrives(accept(three, THREE, 33), THREE);
    }

    @Test
    void invalid_address_is_reported_and_skipped() throws IOException {
        transport.members(book(THREE, 0, three).with(TWO, new Contact("over there", 0)));
        assertThat(refusals)
                .containsExactly("node 2 cannot be dialled: 'over there' is not an address"
                        + " like 127.0.0.1:9021 or http://127.0.0.1:9021");
        arrives(accept(three, THREE, 33), THREE);
    }

    // ---- incarnations

    @Test
    void only_the_incarnation_in_the_address_book_is_admitted() throws IOException {
        transport.members(book(TWO, 22, two));
        refused(hello(TWO, 23, 0), "node 2 connected as incarnation 23, but the member is incarnation 22");
        Socket first = welcomed(hello(TWO, 22, 0));
        transport.members(book(TWO, 23, two));
        ended(first);
        refused(hello(TWO, 22, 0), "node 2 connected as incarnation 22, but the member is incarnation 23");
        welcomed(hello(TWO, 23, 0));

        transport.close();
        begin(AddressBook.EMPTY);
        refused(
                hello(TWO, 22, 0),
                "node 2 lost its disk: it came back as incarnation 22;"
                        + " remove it from the cluster and add it again with this incarnation");
        welcomed(hello(TWO, 23, 0));
    }

    @Test
    void outgoing_connection_also_checks_the_incarnation() throws IOException {
        transport.members(book(TWO, 22, three));
        ended(accept(three, TWO, 23));
        arrives(accept(three, TWO, 22), TWO);
        assertThat(refusals).containsExactly("node 2 connected as incarnation 23, but the member is incarnation 22");
    }

    @Test
    void removed_member_is_forgotten_so_that_its_id_can_be_reused() throws IOException {
        transport.members(book(TWO, 0, two).with(THREE, contact(three, 0)));
        Socket first = welcomed(hello(TWO, 22, 0));
        transport.members(book(THREE, 0, three));
        ended(first);
        assertThat(KnownPeers.open(directory).isEmpty()).isTrue();
        transport.members(book(TWO, 0, two).with(THREE, contact(three, 0)));
        welcomed(hello(TWO, 23, 0));
    }

    /** After a restart, the first address book may be older than the record of known peers. */
    @Test
    void first_address_book_does_not_remove_known_peers() throws IOException {
        welcomed(hello(TWO, 22, 0));
        transport.members(book(THREE, 0, three));
        assertThat(KnownPeers.open(directory).isEmpty()).isFalse();
        refused(
                hello(TWO, 23, 0),
                "node 2 lost its disk: it came back as incarnation 23;"
                        + " remove it from the cluster and add it again with this incarnation");
    }

    // ---- guests

    @Test
    void guest_is_dialled_back_until_it_disconnects() throws IOException {
        transport.members(book(TWO, 0, two));
        ServerSocket nine = listen();
        Socket guest = welcomed(hello(NINE, 99, nine.getLocalPort()));
        Socket answers = acceptAsGuest(nine, NINE, 99);
        arrives(answers, NINE);
        assertThat(transport.clientAddress(NINE)).isEqualTo(new Address("127.0.0.1", 9129));
        guest.close();
        ended(answers);
        assertNoConnection(nine);
        assertThat(transport.clientAddress(NINE)).isNull();
    }

    @Test
    void reconnecting_guest_is_dialled_at_its_new_port() throws IOException {
        ServerSocket nine = listen();
        Socket guest = welcomed(hello(NINE, 99, three.getLocalPort()));
        acceptAsGuest(three, NINE, 99);
        welcomed(hello(NINE, 99, nine.getLocalPort()));
        ended(guest);
        arrives(acceptAsGuest(nine, NINE, 99), NINE);
    }

    @Test
    void guest_becomes_a_member_when_the_address_book_lists_it() throws IOException {
        ServerSocket nine = listen();
        Socket guest = welcomed(hello(NINE, 99, three.getLocalPort()));
        Socket answers = acceptAsGuest(three, NINE, 99);
        transport.members(book(NINE, 99, nine));
        ended(guest);
        ended(answers);
        Socket link = accept(nine, NINE, 99);
        welcomed(hello(NINE, 99, three.getLocalPort())).close();
        arrives(link, NINE);
        assertNoConnection(three);
    }

    @Test
    void guest_without_a_peer_port_is_not_dialled_back() throws IOException {
        welcomed(hello(NINE, 99, 0));
        assertThat(transport.clientAddress(NINE)).isNull();
    }

    @Test
    void oldest_guest_is_evicted_when_there_are_too_many() throws IOException {
        List<Socket> guests = new ArrayList<>();
        for (int i = 0; i <= PeerLinks.GUESTS_MAX; i++) {
            guests.add(welcomed(hello(NodeId.of(100 + i), i, three.getLocalPort())));
        }
        ended(guests.get(0));
        for (Socket guest : guests.subList(1, guests.size())) {
            guest.setSoTimeout(1);
            assertThatThrownBy(guest.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        }
    }

    // ---- unrecognized leaders

    @Test
    void unrecognized_leader_exchanges_leader_messages_but_gets_no_vote() throws IOException {
        transport.members(book(TWO, 22, three));
        Socket member = accept(three, TWO, 22);
        ServerSocket other = listen();
        Socket stranger = welcomed(leader(TWO, 23, other.getLocalPort()));
        Socket answers = acceptAsGuest(other, TWO, 23);
        assertThat(refusals).containsExactly("node 2 connected as incarnation 23, but the member is incarnation 22");

        Heartbeat heartbeat = new Heartbeat(TWO, ONE, 5, 0, 0, 0);
        stranger.getOutputStream().write(MessageCodec.encode(77, new TimeoutNow(TWO, ONE, 5)));
        stranger.getOutputStream().write(MessageCodec.encode(77, heartbeat));
        eventually("the heartbeat is received", () -> received.contains(heartbeat));
        assertThat(received).containsExactly(heartbeat);
        assertThat(transport.strangersMessages()).isOne();

        arrives(member, TWO);
        transport.send(new RequestVoteResponse(ONE, TWO, 5, false, true));
        Message answer = new HeartbeatResponse(ONE, TWO, 5, 0, 0);
        transport.send(answer);
        byte[] frame = MessageCodec.encode(77, answer);
        assertThat(answers.getInputStream().readNBytes(frame.length))
                .as("only the response, and nothing that was meant for the member")
                .isEqualTo(frame);
    }

    @Test
    void unrecognized_leader_reconnects_as_the_member_once_the_address_book_lists_it() throws IOException {
        transport.members(book(TWO, 22, two));
        Socket stranger = welcomed(leader(TWO, 23, three.getLocalPort()));
        Socket answers = acceptAsGuest(three, TWO, 23);
        transport.members(book(TWO, 23, three));
        ended(stranger);
        ended(answers);
        arrives(accept(three, TWO, 23), TWO);
    }

    @Test
    void unrecognized_leader_that_disconnects_is_no_longer_dialled() throws IOException {
        transport.members(book(TWO, 22, two));
        Socket stranger = welcomed(leader(TWO, 23, three.getLocalPort()));
        Socket answers = acceptAsGuest(three, TWO, 23);
        stranger.close();
        ended(answers);
        assertNoConnection(three);
    }

    @Test
    void handshake_includes_the_leader_flag() throws IOException {
        transport.leads(true);
        transport.members(book(THREE, 33, three));
        Socket call = three.accept();
        open.push(call);
        assertThat(call.getInputStream().readNBytes(Handshake.BYTES))
                .isEqualTo(new Handshake(SELF, THREE, transport.port(), 8080, true).encode());
    }

    // ---- simulated peers

    private static Contact contact(ServerSocket server, long incarnation) {
        return new Contact(address(server).toString(), incarnation);
    }

    private static AddressBook book(NodeId id, long incarnation, ServerSocket server) {
        return AddressBook.of(id, contact(server, incarnation));
    }

    /** Every simulated node has client port 9129. */
    private static Handshake hello(NodeId from, long incarnation, int peerPort) {
        return new Handshake(new Identity(77, from, incarnation), ONE, peerPort, 9129);
    }

    private static Handshake leader(NodeId from, long incarnation, int peerPort) {
        return new Handshake(new Identity(77, from, incarnation), ONE, peerPort, 9129, true);
    }

    /** Accepts the transport's connection to a member. */
    private Socket accept(ServerSocket server, NodeId as, long incarnation) throws IOException {
        return accept(server, transport.port(), hello(as, incarnation, 0));
    }

    /** Accepts the transport's connection to a guest, to which it announces no peer port. */
    private Socket acceptAsGuest(ServerSocket server, NodeId as, long incarnation) throws IOException {
        return accept(server, 0, hello(as, incarnation, 0));
    }

    private void arrives(Socket socket, NodeId to) throws IOException {
        arrives(socket, new Heartbeat(ONE, to, 1, 0, 0, 0));
    }

    private static void ended(Socket socket) throws IOException {
        while (socket.getInputStream().read() != -1) {
            // Skip the data that was sent earlier.
        }
    }

    /** Checks that no connection arrives within one reconnection interval. */
    private static void assertNoConnection(ServerSocket server) throws IOException {
        server.setSoTimeout(1_200);
        assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
    }
}
