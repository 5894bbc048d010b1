package dev.ariadne.raft.core;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import org.jspecify.annotations.Nullable;

/** The immediate result of a proposal. */
public sealed interface ProposeResult {
    /**
     * The leader appended the proposal to its log with this ID. The caller knows that the proposal is committed once an
     * entry with the same index <em>and</em> term is applied. An invalid membership change is appended as an empty
     * entry.
     */
    record Accepted(EntryId id) implements ProposeResult {}

    /** The proposal was forwarded to the leader. The caller is not notified of whether it arrived. */
    record Forwarded(NodeId leader) implements ProposeResult {}

    /** The proposal was rejected and will never be committed. {@code leader} is the node to try next, if known. */
    record Refused(Reason reason, @Nullable NodeId leader) implements ProposeResult {}

    /** The reason for rejecting a proposal. */
    enum Reason {
        /** This node is not the leader, and either knows no leader or has proposal forwarding disabled. */
        NOT_LEADER,
        /** A leadership transfer is in progress. */
        TRANSFERRING,
        /** The uncommitted tail of the log has reached its size limit. */
        TOO_MUCH_UNCOMMITTED,
        /** This node is the leader, but is no longer a member. */
        NOT_A_MEMBER,
        /** The leader's disk is full. */
        DISK_FULL,
        /** The node has stopped after a failure of its disk or state machine. */
        STOPPED,
        /** The proposal does not fit into one message. Every node rejects it, so a retry cannot succeed. */
        TOO_LARGE,
        /** The leader's disk is hung. Another node takes over if it can. */
        DISK_HUNG
    }
}
