package dev.ariadne.raft.core;

/**
 * An immutable copy of the leader's replication state for one follower.
 *
 * @param match the index up to which the logs are known to match
 * @param next the index of the next entry to send
 * @param paused whether the leader waits for a response before it sends more
 * @param pendingSnapshot the last index of the snapshot in flight, or zero
 * @param active whether the follower has responded since the last quorum check
 * @param inflight the number of unacknowledged messages with entries
 * @param full whether the window of in-flight messages is full
 */
public record ProgressView(
        ProgressState state,
        long match,
        long next,
        boolean paused,
        long pendingSnapshot,
        boolean active,
        int inflight,
        boolean full) {}
