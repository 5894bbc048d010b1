package dev.ariadne.kvstore.internal.metrics;

import dev.ariadne.raft.core.Status;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node at one moment, for metrics and health checks.
 *
 * @param failure the reason why the node has stopped serving, or null while it is running
 * @param snapshotIndex the last index in the node's newest snapshot
 * @param dropped the number of dropped messages between nodes, by kind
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
        Status status,
        @Nullable String failure,
        boolean diskFull,
        boolean diskHung,
        long snapshotIndex,
        Map<String, Long> dropped,
        int keys,
        int sessions,
        int updates,
        int reads,
        int watches,
        int inputs,
        long storedBytes,
        long quotaBytes,
        long rejectedWrites) {
    /** Returns the number of entries that are known to be committed but are not applied yet. */
    public long behind() {
        return status.hardState().commit() - status.applied();
    }
}
