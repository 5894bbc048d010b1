package dev.ariadne.raft.node;

import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.MemoryLog;

/**
 * Decides when the node takes a snapshot, and how much of the log it discards afterwards.
 *
 * <p>A snapshot writes the whole state, so a fixed interval makes the cost of loading data quadratic. A snapshot that is
 * due therefore waits until the log occupies as much heap as the state did at the previous snapshot. A growing state
 * then roughly doubles between two snapshots, and all snapshots together are about twice as large as the last one.
 */
final class SnapshotPolicy {
    /** The heap that an entry occupies in addition to its encoded size. */
    private static final int ENTRY_HEAP_BYTES = 96;

    private final RaftNodeConfig config;
    private final RawNode raw;
    private final MemoryLog log;
    private final LogRetention retention;
    private final Buggify buggify;

    /** Whether the storage worker is writing a local snapshot. */
    private boolean saving;

    /**
     * The size of the entries applied since the newest snapshot. The next field counts the same since the snapshot that
     * is being written.
     */
    private long bytesSinceSnapshot;

    private long bytesSinceSaving;

    /** The heap that the entries after the newest snapshot must occupy before the next snapshot starts. */
    private long logBytesMin;

    /** The state machine's estimate of its heap, for the snapshot that is being written. */
    private long savingHeapBytes;

    /** Ticks to wait before the next snapshot, after one was abandoned because the disk was full. */
    private int pauseTicks;

    SnapshotPolicy(RaftNodeConfig config, RawNode raw, MemoryLog log, FollowerLinks links, Buggify buggify) {
        this.config = config;
        this.raw = raw;
        this.log = log;
        this.buggify = buggify;
        retention = new LogRetention(log, links, config);
    }

    void tick() {
        pauseTicks = Math.max(0, pauseTicks - 1);
    }

    /** Counts an applied entry, and returns whether the node must take a snapshot that ends with it. */
    boolean isDueAfter(Entry entry) {
        bytesSinceSnapshot += entry.size();
        bytesSinceSaving += entry.size();
        long entries = entry.index() - log.snapshot().index();
        boolean isIntervalOver =
                entries >= config.snapshotEveryEntries() || bytesSinceSnapshot >= config.snapshotEveryBytes();
        boolean isDue = (isIntervalOver && bytesSinceSnapshot + entries * ENTRY_HEAP_BYTES >= logBytesMin)
                || buggify.at("raft.snapshot-now");
        return isDue && mayStart();
    }

    /** Whether the node can take a snapshot that a caller has requested. */
    boolean allowsRequest() {
        boolean isInstalling = raw.status().firstIndex() != log.firstIndex();
        return mayStart() && !isInstalling && raw.applied() > log.snapshot().index();
    }

    private boolean mayStart() {
        return !saving && pauseTicks == 0;
    }

    void started(long heapBytes) {
        saving = true;
        savingHeapBytes = heapBytes;
        bytesSinceSaving = 0;
    }

    void abandoned() {
        saving = false;
        pauseTicks = config.electionTicks();
    }

    /** Records that the state machine has restored a snapshot of the given size, from the disk or from the leader. */
    void restored(long bytes, long heapBytes) {
        bytesSinceSnapshot = 0;
        logBytesMin = logBytesFor(bytes, heapBytes);
    }

    private long logBytesFor(long snapshotBytes, long heapBytes) {
        return Math.min(Math.max(snapshotBytes, heapBytes), config.logGrowthBytesMax());
    }

    /** Records a durable snapshot of the given size, and returns the index up to which the log may be compacted. */
    long saved(long index, long bytes) {
        saving = false;
        bytesSinceSnapshot = bytesSinceSaving;
        logBytesMin = logBytesFor(bytes, savingHeapBytes);
        if (buggify.at("raft.compact-all")) {
            return index;
        }
        long wanted = Math.max(index - config.catchUpEntries(), log.excess(index, config.snapshotEveryBytes() / 2));
        long compactable = retention.compactable(wanted, bytes, raw.status().progress());
        if (compactable < wanted) { // the entries that a follower retains stay in the heap until the next snapshot
            logBytesMin -= retention.bytes(compactable + 1, wanted + 1);
        }
        return compactable;
    }
}
