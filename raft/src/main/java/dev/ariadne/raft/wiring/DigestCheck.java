package dev.ariadne.raft.wiring;

/** The result of the comparison of digests that a node must pass once after each start, before it reports ready. */
public enum DigestCheck {
    PENDING("this node has not compared its data with the other members yet; wait before you stop another node"),

    /** A member has the same digest, or no member that responds has a digest to compare. */
    PASSED("this node has compared its data with the other members"),

    /** A member has another digest, and no member agrees. A later agreement can still change this result. */
    FAILED("this node's digest differs from another member's, and no member agrees with it; do not stop another node,"
            + " but undo any change of this node's version or settings, or replace the nodes that have the wrong data");

    private final String description;

    DigestCheck(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
