package dev.ariadne.raft.host;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which peers a node accepts, for both incoming and outgoing connections. Thread-safe.
 *
 * <p>If the address book has an incarnation for an ID, only that incarnation is accepted. If the contact has no
 * incarnation or the ID is not a member, the first incarnation that connects is accepted. Therefore, if a new node
 * replaces a member under the same ID and the old node might still connect, the new node must be added with its
 * incarnation. For a leader with a different incarnation, see {@link PeerLinks}.
 */
final class PeerPolicy {
    private final Identity self;
    private final int clientPort;
    private final KnownPeers known;
    private final Map<NodeId, Integer> clientPorts = new ConcurrentHashMap<>();

    private AddressBook book = AddressBook.EMPTY;

    private volatile boolean leads;

    PeerPolicy(Identity self, int clientPort, KnownPeers known) {
        this.self = self;
        this.clientPort = clientPort;
        this.known = known;
    }

    Identity self() {
        return self;
    }

    /** Returns this node's client port, or 0 if it serves no clients. */
    int clientPort() {
        return clientPort;
    }

    /** Whether this incarnation is on record for the ID. */
    boolean hasMet(NodeId id, long incarnation) {
        return known.has(id, incarnation);
    }

    /** Returns the handshake for another node. {@code peerPort} is the port for connecting back, or 0. */
    Handshake hello(NodeId to, int peerPort) {
        return new Handshake(self, to, peerPort, clientPort, leads);
    }

    /** Sets whether this node is the leader. */
    void leads(boolean now) {
        leads = now;
    }

    /** Whether the handshake is from a leader that passes all checks other than the incarnation check. */
    boolean isStrangeLeader(Handshake hello) {
        Identity from = hello.from();
        return hello.leads()
                && from.clusterId() == self.clusterId()
                && hello.to().equals(self.nodeId())
                && !from.nodeId().equals(self.nodeId());
    }

    /**
     * Switches to a new address book, and forgets the members that it no longer contains.
     *
     * @throws IOException if the removal cannot be persisted; the new address book is used regardless
     */
    synchronized void members(AddressBook next) throws IOException {
        List<NodeId> gone = book.contacts().keySet().stream()
                .filter(id -> next.get(id) == null)
                .toList();
        book = next;
        gone.forEach(clientPorts::remove);
        known.forget(gone);
    }

    /** Admits a peer and returns null, or returns a one-line reason for rejecting it. */
    synchronized @Nullable String admit(Handshake hello) {
        NodeId from = hello.from().nodeId();
        if (hello.from().clusterId() != self.clusterId()) {
            return hello.from() + " does not belong to cluster " + self.clusterId();
        }
        if (!hello.to().equals(self.nodeId())) {
            return "node " + from + " tried to connect to node " + hello.to() + ", but this is node " + self.nodeId();
        }
        if (from.equals(self.nodeId())) {
            return "another node also has ID " + from;
        }
        try {
            String objection = meet(from, hello.from().incarnation());
            if (objection == null) {
                clientPorts.put(from, hello.clientPort());
            }
            return objection;
        } catch (IOException e) {
            return "node " + self.nodeId() + " cannot record the incarnation of node " + from + ": " + e.getMessage();
        }
    }

    private @Nullable String meet(NodeId id, long incarnation) throws IOException {
        Contact contact = book.get(id);
        if (contact == null || contact.incarnation() == 0) {
            return known.meet(id, incarnation);
        }
        if (contact.incarnation() != incarnation) {
            return "node " + id + " connected as incarnation " + incarnation + ", but the member is incarnation "
                    + contact.incarnation();
        }
        try {
            known.remember(id, incarnation);
        } catch (IOException e) {
            // The log has this incarnation already, so a full disk is no reason to reject the member. The next
            // connection writes the record.
        }
        return null;
    }

    /** Returns the client port of a peer, or 0 if it has not connected yet or serves no clients. */
    int clientPort(NodeId peer) {
        return clientPorts.getOrDefault(peer, 0);
    }
}
