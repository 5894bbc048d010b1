package dev.ariadne.raft.replica;

import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The failure of a request to a {@link Replica}. */
public final class ReplicaException extends IOException {
    private static final long serialVersionUID = 1;

    /** The reason why a request failed. */
    public enum Reason {
        /** Another node is the leader, or is about to become the leader. */
        NOT_LEADER,
        /** The node lost its leadership after it had appended the request to its log. */
        LEADERSHIP_LOST,
        /** The request exceeded the replica's timeout, for example because no quorum is available. */
        TIMEOUT,
        /** Too many requests or bytes are pending, or the cluster has too many recent clients. */
        BUSY,
        /** The command is too large for a message between nodes. */
        TOO_LARGE,
        /** The request is invalid, or the membership change would leave no responsive majority. */
        INVALID,
        /** The node's disk is full or hung. */
        DISK_UNAVAILABLE,
        /** The query threw an exception, which is the cause of this exception. */
        QUERY_FAILED,
        /** The replica was closed, was removed from the cluster, or has failed. */
        STOPPED,
        /** The requested node did not become the leader. */
        TRANSFER_FAILED,
        /** The request ID has expired. This attempt did not apply the command, but an earlier attempt may have. */
        EXPIRED,
        /** An earlier attempt applied the command, but its result is not available. */
        RESULT_UNAVAILABLE,
        /** A member runs a version without {@link Replica#execute}, or is unreachable and its version is unknown. */
        UPGRADE_REQUIRED
    }

    private final Reason reason;
    private final boolean mayHaveEffect;

    /** The ID of the leader, or 0 if it is unknown. */
    private final int leader;

    ReplicaException(
            Reason reason, String detail, boolean mayHaveEffect, @Nullable NodeId leader, @Nullable Throwable cause) {
        super(detail + effect(reason, mayHaveEffect) + (leader == null ? "" : "; the leader is node " + leader), cause);
        this.reason = reason;
        this.mayHaveEffect = mayHaveEffect;
        this.leader = leader == null ? 0 : (int) leader.value();
    }

    private static String effect(Reason reason, boolean mayHaveEffect) {
        if (reason == Reason.RESULT_UNAVAILABLE) {
            return "";
        }
        return mayHaveEffect ? "; the request may or may not take effect" : "; the request had no effect";
    }

    public Reason reason() {
        return reason;
    }

    /**
     * Returns true if the request may have taken effect or may still do so. If this is false, the request certainly has
     * no effect, and a retry cannot apply it twice. The result says nothing about other calls with the same
     * {@link RequestId}.
     */
    public boolean mayHaveEffect() {
        return mayHaveEffect;
    }

    /** Returns the ID of the leader, if the node knew it. */
    public OptionalInt leader() {
        return leader == 0 ? OptionalInt.empty() : OptionalInt.of(leader);
    }
}
