package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Routes the messages between the peers and the parts of a node. Snapshot transfers bypass the core. The router also
 * counts the incoming messages that are stale or must be dropped.
 */
final class MessageRouter {
    private final NodeId id;
    private final RawNode raw;
    private final Outbox outbox;
    private final FollowerLinks links;
    private final RollbackDetector rollbacks;
    private final DiskHealth health;
    private final Resignation resignation;
    private final Succession succession;
    private final LeaderCommitTracker tracker;
    private final IncomingSnapshots incoming;
    private final OutgoingSnapshots outgoing;

    private long staleMessages;
    private long foreignMessages;
    private long unwritableMessages;

    MessageRouter(
            NodeId id,
            RawNode raw,
            Outbox outbox,
            FollowerLinks links,
            RollbackDetector rollbacks,
            DiskHealth health,
            Resignation resignation,
            Succession succession,
            LeaderCommitTracker tracker,
            IncomingSnapshots incoming,
            OutgoingSnapshots outgoing) {
        this.id = id;
        this.raw = raw;
        this.outbox = outbox;
        this.links = links;
        this.rollbacks = rollbacks;
        this.health = health;
        this.resignation = resignation;
        this.succession = succession;
        this.tracker = tracker;
        this.incoming = incoming;
        this.outgoing = outgoing;
    }

    /** Processes a message from a peer. Returns null, or the contradiction because of which the node must stop. */
    @Nullable
    String receive(Message message, AddressBook addresses) {
        if (!message.to().equals(id)) {
            foreignMessages++;
            return null;
        }
        if (message.term() != 0 && message.term() < raw.term()) {
            staleMessages++;
        }
        resignation.observe(message);
        links.observe(message);
        String contradiction = rollbacks.contradiction(message);
        if (contradiction != null) {
            return contradiction;
        } else if (rollbacks.isContradicted(message)) {
            foreignMessages++;
        } else if (health.mustDrop(message) || hasOversizedProposal(message, addresses)) {
            unwritableMessages++;
        } else if (message instanceof SnapshotChunk chunk) {
            tracker.committed(chunk.snapshot().index());
            incoming.onChunk(chunk);
        } else if (message instanceof SnapshotChunkResponse response) {
            outgoing.onChunkResponse(response);
        } else if (succession.withholds(message)) {
            return null;
        } else if (raw.step(message) == RawNode.Stepped.UNKNOWN_PEER) {
            foreignMessages++;
        } else {
            rollbacks.received(message, addresses);
        }
        return null;
    }

    private static boolean hasOversizedProposal(Message message, AddressBook addresses) {
        return message instanceof Message.Propose forwarded
                && forwarded.proposals().stream().anyMatch(proposal -> SizeLimits.isTooLarge(proposal, addresses));
    }

    /** Sends a message of the core, or starts the snapshot transfer that the message requests. */
    void send(Message message) {
        if (rollbacks.isSilencedBy(message.to())) {
            return;
        }
        if (message instanceof InstallSnapshot install) {
            outgoing.start(install);
        } else {
            outbox.send(message);
        }
    }

    /** Reports that the messages in flight to a peer may have been lost. */
    void disconnected(NodeId peer) {
        raw.reportUnreachable(peer);
        links.disconnected(peer);
        outgoing.disconnected(peer);
    }

    long staleMessages() {
        return staleMessages;
    }

    long foreignMessages() {
        return foreignMessages;
    }

    long unwritableMessages() {
        return unwritableMessages;
    }
}
