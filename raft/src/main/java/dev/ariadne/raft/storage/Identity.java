package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.NodeId;

/**
 * Identifies the node that owns a disk.
 *
 * @param incarnation a non-negative number that distinguishes a node that lost its disk from the original member
 */
public record Identity(long clusterId, NodeId nodeId, long incarnation) {
    public Identity {
        checkArgument(incarnation >= 0, "negative incarnation %s", incarnation);
    }

    @Override
    public String toString() {
        return "node " + nodeId + " incarnation " + incarnation + " of cluster " + clusterId;
    }
}
