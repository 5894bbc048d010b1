package dev.ariadne.raft.node;

import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.MemoryLog;
import dev.ariadne.raft.membership.NodeId;
import java.util.Map;

/**
 * Limits the leader's log compaction, so that a follower can catch up while the load continues. Without this limit, a
 * transfer that outlasts the next snapshot would leave the follower in need of another transfer.
 *
 * <p>The log is in memory, so a follower that is stuck or too slow must not retain it indefinitely. The leader keeps
 * the entries only while sending them is cheaper than sending the snapshot. A follower that is not replicating yet, for
 * example during a transfer, may also retain one snapshot interval, because installing even a small snapshot takes time.
 */
final class LogRetention {
    /** The approximate size of an entry in a message or in the heap, in addition to its payload. */
    private static final int ENTRY_OVERHEAD_BYTES = 48;

    private final MemoryLog log;
    private final FollowerLinks links;
    private final long intervalBytes;

    LogRetention(MemoryLog log, FollowerLinks links, RaftNodeConfig config) {
        this.log = log;
        this.links = links;
        intervalBytes = Math.min(config.snapshotEveryBytes(), RaftNodeConfig.DEFAULT.snapshotEveryBytes());
    }

    /**
     * Returns the index up to which the log may be compacted.
     *
     * @param wanted the index up to which the log would be compacted if no follower were catching up
     * @param snapshotBytes the size of the newest snapshot
     */
    long compactable(long wanted, long snapshotBytes, Map<NodeId, ProgressView> followers) {
        long index = wanted;
        for (Map.Entry<NodeId, ProgressView> follower : followers.entrySet()) {
            ProgressView progress = follower.getValue();
            boolean isReplicating = progress.state() == ProgressState.REPLICATE;
            long has = isReplicating ? progress.match() : progress.next() - 1;
            long bytesMax = isReplicating ? snapshotBytes : Math.max(snapshotBytes, intervalBytes);
            if (has < index
                    && has >= log.firstIndex() - 1
                    && links.responds(follower.getKey())
                    && bytes(has + 1, wanted + 1) <= bytesMax) {
                index = has;
            }
        }
        return index;
    }

    /** Returns the approximate size of the entries in {@code [from, to)}. */
    long bytes(long from, long to) {
        return Entry.payloadSize(log.entries(from, to, Long.MAX_VALUE)) + (to - from) * ENTRY_OVERHEAD_BYTES;
    }
}
