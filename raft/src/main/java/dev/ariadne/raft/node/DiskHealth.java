package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.node.StorageJob.TryAgain;
import java.util.function.Consumer;

/** Tracks whether the disk is full or hung, and decides which inputs the node cannot accept in the meantime. */
final class DiskHealth {
    private final RawNode raw;
    private final DiskWatchdog watchdog;
    private final Consumer<StorageJob> storage;
    private final int retryTicks;
    private final Runnable onChange;

    /** Whether writes are waiting for free disk space. */
    private boolean full;

    /** Ticks since the storage worker last retried on a full disk. */
    private int fullTicks;

    /** @param onChange runs when the disk has become full or hung, and when it has recovered */
    DiskHealth(RawNode raw, DiskWatchdog watchdog, Consumer<StorageJob> storage, int retryTicks, Runnable onChange) {
        this.raw = raw;
        this.watchdog = watchdog;
        this.storage = storage;
        this.retryTicks = retryTicks;
        this.onChange = onChange;
    }

    void checkForHang(long now) {
        boolean wasHung = isHung();
        watchdog.check(now);
        if (isHung() != wasHung) {
            onChange.run();
        }
    }

    void setFull(boolean isFull) {
        if (isFull != full) {
            full = isFull;
            fullTicks = 0;
            onChange.run();
        }
    }

    void tick() {
        if (full && !isHung() && ++fullTicks >= retryTicks) {
            fullTicks = 0;
            storage.accept(new TryAgain());
        }
    }

    boolean isFull() {
        return full;
    }

    boolean isHung() {
        return watchdog.isHung();
    }

    boolean isWritable() {
        return !full && !isHung();
    }

    /**
     * Whether the node must drop the message, because the message or its response would wait for the disk. Such
     * messages would accumulate in memory, and their senders repeat them. A leader still handles vote requests, so that
     * it steps down for its successor.
     */
    boolean mustDrop(Message message) {
        return !isWritable()
                && (message instanceof Message.AppendEntries
                        || message instanceof Message.SnapshotChunk
                        || message instanceof Message.Propose
                        || (message instanceof Message.RequestVote vote
                                && (vote.isPreVote() || raw.role() != Role.LEADER))
                        || (message instanceof Message.Heartbeat && message.term() < raw.term()));
    }

    /**
     * Whether a read would probably wait until the disk recovers. A follower with a full disk still tries, because all
     * disks may be full, and the commit index then stands still.
     */
    boolean blocksReads() {
        if (raw.role() != Role.LEADER) {
            return isHung();
        }
        return !isWritable() && (raw.applied() < raw.commit() || raw.termAt(raw.commit()) != raw.term());
    }
}
