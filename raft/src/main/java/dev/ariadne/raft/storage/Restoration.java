package dev.ariadne.raft.storage;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import java.io.IOException;
import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Carries the state of an old cluster over to a new cluster. */
@Internal
public final class Restoration {
    /**
     * The gap between the last restored index and the first new one. Clients may remember revisions, session IDs or
     * fencing tokens that the old cluster derived from its indexes after the backup. The gap is larger than any cluster
     * could have advanced, so the new cluster never reuses them.
     */
    private static final long GAP = 1L << 40;

    private Restoration() {}

    /** Returns the entry after which the new cluster's log starts, given the last entry of the restored state. */
    public static EntryId beginning(EntryId last) {
        return new EntryId(last.term(), last.index() + GAP);
    }

    /**
     * Rebuilds a state machine from the snapshot and log on a node's disk.
     *
     * @param image the recovered contents of the disk
     * @param upTo the last index to apply; must not be less than the index of the newest snapshot
     */
    public static void replay(
            Disk disk, Image image, long upTo, BiConsumer<Snapshot, Iterator<Bytes>> restore, Consumer<Entry> apply)
            throws IOException {
        Snapshot newest = image.snapshot();
        if (newest.index() > 0) {
            try (SnapshotFile file = SnapshotFile.open(disk, image.identity().clusterId(), newest.last())) {
                restore.accept(newest, file.pieces());
            }
        }
        for (Entry entry : image.entries()) {
            if (entry.index() > newest.index() && entry.index() <= upTo) {
                apply.accept(entry);
            }
        }
    }
}
