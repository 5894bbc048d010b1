package dev.ariadne.raft.membership;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The ID of a node, permanently unique within its cluster. A node that lost its disk returns with a new incarnation.
 *
 * @param value a positive number. Zero is reserved to encode "no node", which is {@code null} in Java.
 */
public record NodeId(long value) implements Comparable<NodeId> {
    public NodeId {
        checkArgument(value > 0, "node id %s is not positive", value);
    }

    public static NodeId of(long value) {
        return new NodeId(value);
    }

    @Override
    public int compareTo(NodeId other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
