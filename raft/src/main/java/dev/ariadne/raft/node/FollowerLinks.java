package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which followers respond to the leader, and keeps the leader from repeating a large message that is still in
 * transit.
 *
 * <p>The core repeats a probe after every heartbeat response, and a snapshot chunk is repeated after a timeout. On a
 * slow link, these copies would queue up behind the original and use all of the bandwidth. A timeout cannot distinguish
 * a slow link from a lost message, but heartbeats can: once the follower has responded to a later heartbeat, the
 * message has either arrived or been lost. If the network reorders messages, the only cost is a needless copy.
 */
final class FollowerLinks {
    /** A message with at most this payload fits into one packet, so repeating it costs little. */
    private static final int SMALL_BYTES_MAX = 1400;

    /** Identifies the copies of a message: the entry before its entries, or its snapshot and the offset in that file. */
    private record Position(EntryId entry, long offset) {}

    private static final class Link {
        /** The {@link Heartbeat#sent} of the latest heartbeat. */
        long heartbeat;

        /** The latest large message, or null if it may be repeated. */
        @Nullable
        Position inTransit;

        /** The follower must respond to this heartbeat or a later one before the leader repeats {@link #inTransit}. */
        long awaitedHeartbeat;

        /** Whether {@link #inTransit} has left the link, so that the leader only waits for the follower to store it. */
        boolean hasLeft;

        /** The last tick at which the follower counts as responding. */
        long respondsUntil = -1;
    }

    private final int electionTicks;
    private final Map<NodeId, Link> links = new TreeMap<>();

    /** The term of the heartbeats in {@link #links}. */
    private long term;

    private long ticks;

    FollowerLinks(int electionTicks) {
        this.electionTicks = electionTicks;
    }

    void tick() {
        ticks++;
    }

    /** Returns an outbox that passes on only the messages that {@link #admit} accepts. */
    Outbox pace(Outbox outbox) {
        return message -> {
            if (admit(message)) {
                outbox.send(message);
            }
        };
    }

    /** Records an outgoing message. Returns false if the node must drop it, because a copy is still in transit. */
    boolean admit(Message message) {
        if (message instanceof Heartbeat heartbeat) {
            linkFor(message).heartbeat = heartbeat.sent();
        }
        Position position = positionIfLarge(message);
        if (position == null) {
            return true;
        }
        Link link = linkFor(message);
        if (position.equals(link.inTransit)) {
            return false;
        }
        link.inTransit = position;
        link.awaitedHeartbeat = link.heartbeat + 1;
        link.hasLeft = false;
        return true;
    }

    private static @Nullable Position positionIfLarge(Message message) {
        if (message instanceof AppendEntries append && Entry.payloadSize(append.entries()) > SMALL_BYTES_MAX) {
            return new Position(append.prev(), -1);
        } else if (message instanceof SnapshotChunk chunk && chunk.data().length() > SMALL_BYTES_MAX) {
            return new Position(chunk.snapshot().last(), chunk.offset());
        }
        return null;
    }

    private Link linkFor(Message outgoing) {
        if (outgoing.term() != term) {
            term = outgoing.term();
            links.clear();
        }
        return links.computeIfAbsent(outgoing.to(), id -> new Link());
    }

    /** Records an incoming message. */
    void observe(Message message) {
        Link link = links.get(message.from());
        if (link == null || message.term() != term) {
            return;
        }
        link.respondsUntil = ticks + electionTicks;
        if (message instanceof HeartbeatResponse response && response.sent() >= link.awaitedHeartbeat) {
            long roundTrip = link.heartbeat - response.sent();
            if (link.hasLeft || roundTrip == 0) {
                link.inTransit = null;
            } else {
                // A copy would be expensive on this link, so the follower gets as long again to store the original.
                link.hasLeft = true;
                link.awaitedHeartbeat = link.heartbeat + Math.min(roundTrip, electionTicks);
            }
        }
    }

    /** Records that the messages in transit to a follower were lost with their connection. */
    void disconnected(NodeId follower) {
        Link link = links.get(follower);
        if (link != null) {
            link.inTransit = null;
        }
    }

    /** Whether the follower has sent a message of the leader's term within the last election timeout. */
    boolean responds(NodeId follower) {
        Link link = links.get(follower);
        return link != null && ticks <= link.respondsUntil;
    }

    /** Whether the follower responds, and a large message to it is still in transit. */
    boolean isReceiving(NodeId follower) {
        Link link = links.get(follower);
        return link != null && link.inTransit != null && responds(follower);
    }
}
