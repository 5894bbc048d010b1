package dev.ariadne.raft.core;

/** The role of a node (§5.1, figure 4). */
public enum Role {
    FOLLOWER,
    /** The node is in a PreVote round, and has not incremented its term. */
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
