package dev.ariadne.raft.core;

/** The mode in which the leader replicates to a follower. */
public enum ProgressState {
    /** The follower's last matching index is unknown. The leader sends one message and waits for the response. */
    PROBE,
    /** The logs match. The leader streams entries without waiting for responses. */
    REPLICATE,
    /** A snapshot is in flight. The leader sends no entries. */
    SNAPSHOT
}
