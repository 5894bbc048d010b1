package dev.ariadne.raft.node;

import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.MemoryLog;

/** Decides when the node takes a snapshot, and how much of the log it discards afterwards. */
final class SnapshotPolicy {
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
        boolean isDue = entry.index() - log.snapshot().index() >= config.snapshotEveryEntries()
                || bytesSinceSnapshot >= config.snapshotEveryBytes()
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

    void started() {
        saving = true;
        bytesSinceSaving = 0;
    }

    void abandoned() {
        saving = false;
        pauseTicks = config.electionTicks();
    }

    /** Records that a snapshot from the leader has replaced the log. */
    void installed() {
        bytesSinceSnapshot = 0;
    }

    /** Records a durable snapshot of the given size, and returns the index up to which the log may be compacted. */
    long saved(long index, long bytes) {
        saving = false;
        bytesSinceSnapshot = bytesSinceSaving;
        if (buggify.at("raft.compact-all")) {
            return index;
        }
        long wanted = Math.max(index - config.catchUpEntries(), log.excess(index, config.snapshotEveryBytes() / 2));
        return retention.compactable(wanted, bytes, raw.status().progress());
    }
}
