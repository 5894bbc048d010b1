package dev.ariadne.raft.host;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.net.InetAddresses;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Manages the outgoing links and the incoming connections of a node. Thread-safe.
 *
 * <p>Every member has a link to its address in the address book. If a member's contact changes, all connections with
 * its ID are closed, so that the peer is checked against the new contact. The connections stay open if the change
 * merely adds the incarnation of the peer that is already connected. A link that fails can follow a move that the
 * address book lacks; see {@link TcpTransport#followMoves} and {@link TcpTransport#followPendingMoves}.
 *
 * <p>A <em>guest</em> is a peer that connects to this node but is not in its address book, for example a leader that
 * this node has not heard of yet. This node connects back to the port in the guest's handshake. That link lasts until
 * the guest disconnects or appears in the address book.
 *
 * <p>An <em>unrecognized leader</em> is a leader with the ID of a member but a different incarnation. It may have
 * replaced the member in entries that this node has not received yet. This node treats it as a guest, and also keeps
 * the link to the member. This node accepts from the unrecognized leader only the kinds of message that leaders send,
 * and sends back only the responses to those messages. The member receives these responses too, which is harmless
 * because they are not secret and only a leader acts on them. An unrecognized leader never receives a vote, because two
 * nodes could then count that vote.
 */
final class PeerLinks {
    /**
     * The maximum number of guests, which exceeds the size of any cluster. A guest beyond this limit evicts the oldest
     * guest, which may reconnect.
     */
    static final int GUESTS_MAX = 16;

    private final PeerPolicy policy;
    private final Wire wire;
    private final int port;
    private final Consumer<String> refusals;
    private final Consumer<NodeId> disconnected;
    private final FailureListener failures;

    /** At most one link per ID. Modified under the lock, read without it. */
    private final Map<NodeId, PeerLink> links = new ConcurrentHashMap<>();

    /** The latest open incoming connection from each node. */
    private final Map<NodeId, Socket> incoming = new TreeMap<>();

    /** The address from the handshake of each {@link #incoming} connection that has announced a port. */
    private final Map<NodeId, Address> announced = new TreeMap<>();

    /**
     * A leader whose incarnation differs from the member's, with its incoming connection and the link for responses.
     */
    private record UnrecognizedLeader(Identity identity, Socket incoming, PeerLink link) {}

    /** The unrecognized leaders, oldest first. Modified under the lock, read without it. */
    private final List<UnrecognizedLeader> unrecognized = new CopyOnWriteArrayList<>();

    /** The IDs of the guests, oldest first. Invariant: each has a link and an incoming connection. */
    private final Set<NodeId> guests = new LinkedHashSet<>();

    /** The pending moves whose addresses the links use. Invariant: each of these members has a link and is in {@link #book}. */
    private final Map<NodeId, Contact> provisional = new TreeMap<>();

    private AddressBook book = AddressBook.EMPTY;
    private boolean closed;

    /** The number of messages dropped by links that have been closed. */
    private final AtomicLong dropped = new AtomicLong();

    PeerLinks(
            PeerPolicy policy,
            Wire wire,
            int port,
            Consumer<String> refusals,
            Consumer<NodeId> disconnected,
            FailureListener failures) {
        this.policy = policy;
        this.wire = wire;
        this.port = port;
        this.refusals = refusals;
        this.disconnected = disconnected;
        this.failures = failures;
    }

    /** Sets whether this node is the leader. */
    void leads(boolean now) {
        policy.leads(now);
    }

    /** Updates the membership, which determines both the outgoing links and the peers that are admitted. */
    synchronized void members(AddressBook next) {
        try {
            policy.members(next);
        } catch (IOException e) {
            refusals.accept("cannot delete removed members from the known peers: " + e.getMessage());
        }
        dial(next);
    }

    /** Opens links to the given members, and closes the links to former members. */
    synchronized void dial(AddressBook next) {
        if (closed) {
            return;
        }
        NodeId self = policy.self().nodeId();
        Set<NodeId> ids = Sets.union(book.contacts().keySet(), next.contacts().keySet());
        for (NodeId id : ids) {
            Contact contact = next.get(id);
            if (!id.equals(self) && changes(id, book.get(id), contact)) {
                hangUp(id);
                if (contact != null) {
                    dial(id, contact);
                }
            }
        }
        book = next;
    }

    private boolean changes(NodeId id, @Nullable Contact before, @Nullable Contact after) {
        if (before == null || after == null || before.equals(after)) {
            return !Objects.equals(before, after);
        }
        boolean isNamed = before.incarnation() == 0 && before.address().equals(after.address());
        return !(isNamed && policy.hasMet(id, after.incarnation()));
    }

    private void dial(NodeId id, Contact contact) {
        try {
            dial(id, port, Address.parse(contact.address()));
        } catch (IllegalArgumentException e) {
            refusals.accept("node " + id + " cannot be dialled: " + e.getMessage());
        }
    }

    private void dial(NodeId id, int portToCallBack, Address address) {
        links.put(id, link(id, portToCallBack, address, policy::admit));
    }

    private PeerLink link(
            NodeId id, int portToCallBack, Address address, Function<Handshake, @Nullable String> admission) {
        PeerLink link = new PeerLink(
                id, wire, () -> policy.hello(id, portToCallBack), address, admission, refusals, disconnected, failures);
        link.start();
        return link;
    }

    private void hangUp(NodeId id) {
        guests.remove(id);
        provisional.remove(id);
        PeerLink link = links.remove(id);
        if (link != null) {
            hangUp(link);
        }
        TcpTransport.close(incoming.remove(id));
        announced.remove(id);
        unrecognized.stream()
                .filter(leader -> leader.identity.nodeId().equals(id))
                .forEach(this::hangUp);
    }

    private void hangUp(PeerLink link) {
        link.hangUp();
        dropped.addAndGet(link.dropped());
    }

    private void hangUp(UnrecognizedLeader leader) {
        unrecognized.remove(leader);
        hangUp(leader.link);
        TcpTransport.close(leader.incoming);
    }

    /** Admits an incoming connection and returns null, or returns a one-line reason for rejecting it. */
    synchronized @Nullable String arrive(Handshake hello, Socket socket) {
        if (closed) {
            return "node " + policy.self().nodeId() + " is shutting down";
        }
        String objection = policy.admit(hello);
        if (objection != null && hello.peerPort() != 0 && policy.isStrangeLeader(hello)) {
            refusals.accept(objection);
            arrive(hello.from(), addressOf(hello, socket), socket);
            return null;
        }
        if (objection != null) {
            return objection;
        }
        NodeId id = hello.from().nodeId();
        if (guests.contains(id)) {
            hangUp(id); // its address may have changed
        }
        TcpTransport.close(incoming.put(id, socket));
        PeerLink outgoing = links.get(id);
        if (outgoing != null) {
            outgoing.peerIsRunning();
        }
        if (hello.peerPort() != 0) {
            announced.put(id, addressOf(hello, socket));
        }
        if (!links.containsKey(id) && hello.peerPort() != 0) {
            if (guests.size() == GUESTS_MAX) {
                hangUp(guests.iterator().next());
            }
            guests.add(id);
            // Announce no port in the handshake. Otherwise this node would become a guest of its guest, and neither
            // would ever disconnect.
            dial(id, 0, addressOf(hello, socket));
        }
        return null;
    }

    private void arrive(Identity leader, Address address, Socket socket) {
        unrecognized.stream().filter(known -> known.identity.equals(leader)).forEach(this::hangUp);
        if (unrecognized.size() == GUESTS_MAX) {
            hangUp(unrecognized.get(0));
        }
        PeerLink link = link(
                leader.nodeId(),
                0,
                address,
                welcome -> welcome.from().equals(leader) ? null : "the peer at " + address + " is not " + leader);
        unrecognized.add(new UnrecognizedLeader(leader, socket, link));
    }

    /** Returns the announced address of each member that is connected to this node, but that this node cannot reach. */
    synchronized Map<NodeId, Address> unreachableCallers() {
        return new TreeMap<>(Maps.filterKeys(
                announced, id -> incoming.containsKey(id) && book.get(id) != null && trouble(id) != null));
    }

    /**
     * Connects to a member at a newer address than that of the address book, until the book changes the member's contact.
     *
     * @return whether the link has changed
     */
    synchronized boolean redirect(NodeId id, Address address) {
        PeerLink link = links.get(id);
        if (link == null || book.get(id) == null || link.address().equals(address)) {
            return false;
        }
        refusals.accept("node " + id + " has moved from " + link.address() + " to " + address);
        provisional.remove(id);
        hangUp(link);
        dial(id, port, address);
        return true;
    }

    /** Like {@link #redirect}, for a move that may not be committed. {@link #revertProvisionalLinks} can undo it. */
    synchronized void redirectProvisionally(NodeId id, Contact move) {
        if (redirect(id, Address.parse(move.address()))) {
            provisional.put(id, move);
        }
    }

    /** Returns each provisional link to the address book, unless the link works and its move is still pending. */
    synchronized void revertProvisionalLinks(Map<NodeId, Contact> pendingMoves) {
        for (NodeId id : List.copyOf(provisional.keySet())) {
            if (trouble(id) != null || !Objects.equals(provisional.get(id), pendingMoves.get(id))) {
                provisional.remove(id);
                hangUp(Objects.requireNonNull(links.remove(id)));
                dial(id, Objects.requireNonNull(book.get(id)));
            }
        }
    }

    /** Returns the address at which the sender of a handshake accepts connections. */
    static Address addressOf(Handshake hello, Socket socket) {
        return new Address(InetAddresses.toUriString(socket.getInetAddress()), hello.peerPort());
    }

    /**
     * Whether the connection is from an unrecognized leader, from which only {@link #isOfLeader} messages are accepted.
     */
    boolean isUnrecognizedLeader(Socket socket) {
        return unrecognized.stream().anyMatch(leader -> leader.incoming == socket);
    }

    static boolean isOfLeader(Message message) {
        return message instanceof AppendEntries || message instanceof Heartbeat || message instanceof SnapshotChunk;
    }

    private static boolean isForLeader(Message message) {
        return message instanceof AppendEntriesResponse
                || message instanceof HeartbeatResponse
                || message instanceof SnapshotChunkResponse;
    }

    /** Cleans up after an incoming connection has ended, whether or not it was admitted. */
    synchronized void leave(NodeId id, Socket socket) {
        unrecognized.stream().filter(leader -> leader.incoming == socket).forEach(this::hangUp);
        if (incoming.remove(id, socket) && guests.contains(id)) {
            hangUp(id);
        }
    }

    void send(Message message) {
        PeerLink link = links.get(message.to());
        if (link != null) {
            link.send(message);
        }
        for (UnrecognizedLeader leader : unrecognized) {
            if (leader.identity.nodeId().equals(message.to()) && isForLeader(message)) {
                leader.link.send(message);
            }
        }
    }

    void reset() {
        links.values().forEach(PeerLink::reset);
    }

    /** Returns the client address of a node, or null if it is unknown. */
    @Nullable
    Address clientAddress(NodeId id) {
        PeerLink link = links.get(id);
        int clientPort = policy.clientPort(id);
        return link == null || clientPort == 0
                ? null
                : new Address(link.address().host(), clientPort);
    }

    /** Returns a one-line reason why a member is unreachable, or null if it is reachable or no attempt was made yet. */
    @Nullable
    String trouble(NodeId id) {
        PeerLink link = links.get(id);
        return link == null ? null : link.trouble();
    }

    /** Returns the number of messages dropped because a send queue was full. It avoids the lock, whose holder may be waiting for the disk. */
    long dropped() {
        return dropped.get()
                + links.values().stream().mapToLong(PeerLink::dropped).sum();
    }

    void close() {
        hangUpAll().forEach(PeerLink::join);
    }

    private synchronized List<PeerLink> hangUpAll() {
        closed = true;
        List<PeerLink> all = new ArrayList<>(links.values());
        unrecognized.forEach(leader -> all.add(leader.link));
        unrecognized.forEach(this::hangUp);
        List.copyOf(Sets.union(links.keySet(), incoming.keySet())).forEach(this::hangUp);
        return all;
    }
}
