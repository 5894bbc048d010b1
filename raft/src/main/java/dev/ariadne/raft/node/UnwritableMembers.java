package dev.ariadne.raft.node;

import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** The members that have recently reported a full or hung disk. */
final class UnwritableMembers {
    /** A host repeats its report several times within this time. */
    private static final int VALID_TICKS = 15;

    private final Map<NodeId, Long> reportedAt = new TreeMap<>();
    private final long validNanos;

    UnwritableMembers(long tickNanos) {
        validNanos = VALID_TICKS * tickNanos;
    }

    void add(long now, NodeId member) {
        reportedAt.put(member, now);
    }

    boolean contains(long now, NodeId member) {
        reportedAt.values().removeIf(time -> now - time > validNanos);
        return reportedAt.containsKey(member);
    }
}
