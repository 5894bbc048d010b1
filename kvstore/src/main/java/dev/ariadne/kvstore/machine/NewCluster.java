package dev.ariadne.kvstore.machine;

import dev.ariadne.raft.Internal;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;

/** Initializes a new cluster with the data of an old one. */
@Internal
public final class NewCluster {
    /**
     * The gap between the last restored revision and the first new one. Clients may remember revisions and session IDs
     * that the old cluster issued after the backup. The gap is larger than any cluster could have advanced, so the new
     * cluster never reuses them.
     */
    private static final long GAP = 1L << 40;

    private NewCluster() {}

    /** Returns the entry after which the new cluster's log starts, given the last entry of the restored state. */
    public static EntryId beginning(EntryId last) {
        return new EntryId(last.term(), last.index() + GAP);
    }

    /**
     * Rebuilds the store's state from the snapshot and log on a node's disk.
     *
     * @param image the recovered contents of the disk
     * @param upTo the last index to apply; must not be less than the index of the newest snapshot
     */
    public static KvState state(Disk disk, Image image, long upTo, int sessionsMax) throws IOException {
        KvMachine machine = new KvMachine(sessionsMax, 1);
        EntryId newest = image.snapshot().last();
        if (newest.index() > 0) {
            try (SnapshotFile file = SnapshotFile.open(disk, image.identity().clusterId(), newest)) {
                machine.restore(newest.index(), file.pieces());
            }
        }
        for (Entry entry : image.entries()) {
            if (entry.index() > newest.index() && entry.index() <= upTo) {
                machine.apply(entry);
            }
        }
        return machine.state();
    }

    /**
     * Formats the disk of one of the initial members of a new cluster.
     *
     * @param beginning the initial membership, and the entry after which the log starts
     */
    public static void format(Disk disk, Identity self, Snapshot beginning, KvState state) throws IOException {
        Bootstrap.restore(
                disk, self, beginning, state.movedTo(beginning.index()).pieces());
    }
}
