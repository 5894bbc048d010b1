package dev.ariadne.kvstore.internal.metrics;

import dev.ariadne.raft.wiring.RaftSample;

/**
 * The state of a node at one moment, for metrics and health checks.
 *
 * @param keys the number of keys in the store
 * @param sessions the number of open sessions
 * @param updates the number of updates whose entries have not been applied yet
 * @param reads the number of reads that are waiting for the leader's confirmation
 * @param watches the number of watches that are waiting for a change
 * @param inputs the number of inputs queued for the node loop
 * @param storedBytes the size of the data, as it counts against the quota
 * @param quotaBytes the smallest known quota of the members
 * @param rejectedWrites the number of writes that this node has rejected because the store was full
 */
public record NodeSample(
        RaftSample raft,
        int keys,
        int sessions,
        int updates,
        int reads,
        int watches,
        int inputs,
        long storedBytes,
        long quotaBytes,
        long rejectedWrites) {}
