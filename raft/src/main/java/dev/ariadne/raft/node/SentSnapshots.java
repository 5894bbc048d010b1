package dev.ariadne.raft.node;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot files that the storage worker reads for followers. They stay open, so that each file is verified only
 * once and not again for each chunk.
 */
final class SentSnapshots {
    private final Disk disk;
    private final long clusterId;
    private final Map<EntryId, SnapshotFile> files = new TreeMap<>();

    SentSnapshots(Disk disk, long clusterId) {
        this.disk = disk;
        this.clusterId = clusterId;
    }

    /** Returns the snapshot that ends at {@code last}, or null if it has been deleted. */
    @Nullable
    SnapshotFile open(EntryId last) throws IOException {
        if (!SnapshotFile.exists(disk, last)) {
            return null;
        }
        SnapshotFile file = files.get(last);
        if (file == null) {
            file = SnapshotFile.open(disk, clusterId, last);
            files.put(last, file);
        }
        return file;
    }

    /** Closes the other files. Call this before deleting snapshots, because an open file keeps occupying space. */
    void closeExcept(Set<EntryId> kept) throws IOException {
        for (EntryId last : List.copyOf(files.keySet())) {
            SnapshotFile file = kept.contains(last) ? null : files.remove(last);
            if (file != null) {
                file.close();
            }
        }
    }
}
