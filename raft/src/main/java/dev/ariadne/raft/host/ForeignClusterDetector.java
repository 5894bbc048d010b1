package dev.ariadne.raft.host;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Detects a peer that has this node's cluster ID but belongs to a different cluster. That happens when two clusters
 * were created with the same addresses, one after the other. The acknowledgements of such a peer refer to a different
 * log.
 *
 * <p>The check connects to the peer's address in the address book and asks which incarnation of this node is recorded
 * in the peer's log. The check runs only if the address book has no incarnation for the peer, or if a leader connects
 * with a different incarnation than the recorded one. In all other cases, the recorded incarnation already decides
 * whether the peer is accepted. A host that does not provide {@link Receiver#membership} does not query its peers
 * either. The host decides about a peer that is not in the address book at all.
 */
final class ForeignClusterDetector {
    private static final int ANSWER_MILLIS_MAX = 2_000;

    private final Identity self;
    private final Wire wire;
    private final Receiver receiver;

    ForeignClusterDetector(Identity self, Wire wire, Receiver receiver) {
        this.self = self;
        this.wire = wire;
        this.receiver = receiver;
    }

    /** Returns a one-line reason to reject the connecting peer, or null to accept it. */
    @Nullable
    String objection(Handshake hello, Socket socket, AddressBook book) {
        Identity from = hello.from();
        Contact member = book.get(from.nodeId());
        if (member == null && hello.peerPort() != 0 && hello.to().equals(self.nodeId())) {
            return receiver.objectionToNonMember(from, PeerLinks.addressOf(hello, socket));
        }
        if (member == null || from.clusterId() != self.clusterId() || !Address.isOne(member.address())) {
            return null;
        }
        boolean isUnnamed = member.incarnation() == 0;
        boolean isStrangeLeader = hello.leads() && member.incarnation() != from.incarnation();
        if (!(isUnnamed || isStrangeLeader) || receiver.membership() == null) {
            return null;
        }
        try {
            Roster roster = Roster.ask(Address.parse(member.address()), wire, ANSWER_MILLIS_MAX);
            AddressBook theirs = roster.membership().addresses();
            Contact known = theirs.get(self.nodeId());
            if (!roster.from().equals(from)) {
                return null;
            }
            if (known == null) { // the peer's log ends before this node joined, or belongs to another cluster
                return isUnnamed && knowsOthers(theirs, book) ? isOfAnother(from.nodeId()) : null;
            }
            if (known.incarnation() == self.incarnation()) {
                return null;
            }
            // A peer whose own log does not list it as a member yet is only lagging, and will catch up.
            if (isUnnamed) {
                return known.incarnation() != 0 && names(theirs, from) ? isOfAnother(from.nodeId()) : null;
            }
            return names(book, self) ? isOfAnother(self.nodeId()) : null;
        } catch (IOException e) {
            return e.getCause() instanceof SocketTimeoutException
                    ? "node " + from.nodeId() + " did not report its membership: " + e.getMessage()
                    : null; // the peer does not know its cluster yet, or is unreachable
        }
    }

    /**
     * Whether the two address books disagree completely: at least one ID has an incarnation in both books, and for
     * every such ID the two incarnations differ.
     */
    private static boolean knowsOthers(AddressBook theirs, AddressBook ours) {
        List<NodeId> common = ours.contacts().keySet().stream()
                .filter(id -> isNamed(ours, id) && isNamed(theirs, id))
                .toList();
        return !common.isEmpty()
                && common.stream()
                        .noneMatch(id -> Objects.requireNonNull(ours.get(id)).incarnation()
                                == Objects.requireNonNull(theirs.get(id)).incarnation());
    }

    private static boolean isNamed(AddressBook members, NodeId id) {
        Contact contact = members.get(id);
        return contact != null && contact.incarnation() != 0;
    }

    private static boolean names(AddressBook members, Identity member) {
        Contact contact = members.get(member.nodeId());
        return contact != null && contact.incarnation() == member.incarnation();
    }

    private static String isOfAnother(NodeId strange) {
        return "node " + strange
                + " has the disk of another cluster that was created with the same addresses, and cannot join. Move"
                + " its data directory aside, then start it with an empty directory or with the one that it had in the"
                + " current cluster";
    }
}
