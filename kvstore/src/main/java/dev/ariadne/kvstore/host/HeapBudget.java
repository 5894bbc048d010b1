package dev.ariadne.kvstore.host;

import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.storage.WalOptions;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Derives a node's default limits from the size of its heap. The limits on the log and on request bodies count payload
 * bytes, and G1 may need twice as much space for large values.
 */
@Internal
public record HeapBudget(long heapBytes) {
    private static final long MIB = 1 << 20;

    /** The heap that a node needs apart from its data, for example for sessions and connections. */
    private static final long BASE_BYTES = 32 * MIB;

    /** A follower buffers these entries. Its heap may be small, so the limit does not grow with the leader's heap. */
    private static final long INFLIGHT_BYTES = 4 * MIB;

    public static HeapBudget ofThisJvm() {
        return new HeapBudget(Runtime.getRuntime().maxMemory());
    }

    /**
     * Returns the quota, which lets three copies of the data fit into half of the heap. A follower that installs a
     * snapshot holds the old state, the snapshot and the new state. A node that serves two backups holds two old states.
     * The log may occupy as much as a fourth copy.
     */
    public long quotaBytes() {
        return Math.max(1, (heapBytes - BASE_BYTES) / 6 / MIB) * MIB;
    }

    /** Returns the maximum total size of the bodies of pending requests. */
    public long bodiesBytes() {
        return share(16, 3, 64);
    }

    /** Returns the default Raft configuration, with limits that make the log fit into the heap. */
    public RaftNodeConfig raft() {
        RaftNodeConfig base = RaftNodeConfig.DEFAULT;
        Limits limits = base.limits();
        long uncommittedBytes = share(64, 2, 64);
        long snapshotEveryBytes = share(32, 2, 64);
        long segmentBytes = share(64, 1, 16); // recovery reads whole segments
        return new RaftNodeConfig(
                        base.tickNanos(),
                        base.electionTicks(),
                        base.heartbeatTicks(),
                        base.preVote(),
                        base.checkQuorum(),
                        base.readOption(),
                        base.leaseDriftTicks(),
                        base.forwardProposals(),
                        new Limits(
                                limits.messageBytes(),
                                limits.inflightMessages(),
                                INFLIGHT_BYTES,
                                limits.applyBytes(),
                                uncommittedBytes),
                        base.snapshotEveryEntries(),
                        snapshotEveryBytes,
                        base.catchUpEntries(),
                        base.chunkBytes(),
                        new WalOptions(segmentBytes))
                .withLogGrowthBytesMax(quotaBytes());
    }

    private long share(int divisor, long mibMin, long mibMax) {
        return Math.max(mibMin, Math.min(mibMax, heapBytes / divisor / MIB)) * MIB;
    }
}
