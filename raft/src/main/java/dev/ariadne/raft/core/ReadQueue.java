package dev.ariadne.raft.core;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.JointConfig;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads that wait for a quorum to confirm the leadership (§6.4 of the dissertation).
 *
 * <p>Each heartbeat carries a ticket, which is the number of reads queued in this term so far. A response with ticket n
 * confirms the first n reads, all of which arrived before the heartbeat was sent. A delayed response to an earlier
 * heartbeat therefore never confirms a later read.
 */
final class ReadQueue {
    /**
     * A read that waits for confirmation.
     *
     * @param from the requesting node; the leader itself for a local read
     * @param index the commit index when the read arrived
     */
    record Pending(NodeId from, Bytes context, long index) {}

    private final Deque<Pending> unconfirmed = new ArrayDeque<>();
    private final Map<NodeId, Long> acknowledged = new TreeMap<>();

    /** The number of reads confirmed in this term. */
    private long confirmed;

    void add(Pending read) {
        unconfirmed.add(read);
    }

    /** Returns the ticket for the next heartbeats, or zero if no read is waiting. */
    long ticket() {
        return unconfirmed.isEmpty() ? 0 : confirmed + unconfirmed.size();
    }

    /** Whether the member has acknowledged a heartbeat with this ticket or a later one. */
    boolean hasAcknowledged(NodeId from, long ticket) {
        return acknowledged.getOrDefault(from, 0L) >= ticket;
    }

    /** Records a heartbeat response, and returns the reads that a quorum has now confirmed. */
    List<Pending> acknowledge(NodeId from, long ticket, NodeId self, JointConfig quorum) {
        acknowledged.merge(from, ticket, Math::max);
        long all = confirmed + unconfirmed.size();
        long upTo = Math.min(
                all, quorum.committedIndex(voter -> voter.equals(self) ? all : acknowledged.getOrDefault(voter, 0L)));
        List<Pending> ready = new ArrayList<>();
        for (; confirmed < upTo; confirmed++) {
            ready.add(unconfirmed.remove());
        }
        return ready;
    }
}
