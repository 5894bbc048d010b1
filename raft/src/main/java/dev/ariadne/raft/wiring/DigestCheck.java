package dev.ariadne.raft.wiring;

/** Whether the comparison of digests permits a node to report ready. A node must pass it once after each start. */
public enum DigestCheck {
    PENDING("this node has not compared its data with the other members yet; wait before you stop another node"),

    /** A member has the same digest, or no member that responds has a digest to compare. */
    PASSED("this node has compared its data with the other members"),

    /** A member has another digest, and no member agrees. A later agreement can still change this result. */
    FAILED("this node's digest differs from another member's, and no member agrees with it; do not stop another node,"
            + " but undo any change of this node's version or settings, or replace the nodes that have the wrong data"),

    /**
     * A majority of the voters agrees on another digest. The node keeps running if those voters may have copied one
     * wrong state. Unlike the other results, this one can follow {@link #PASSED}.
     */
    OUTVOTED("this node's digest differs from that of a majority of the voters; do not stop another node,"
            + " but undo any change of this node's version or settings, or replace the nodes that have the wrong data");

    private final String description;

    DigestCheck(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
