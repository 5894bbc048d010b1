package dev.ariadne.raft.storage;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of recovery: the durable state of a node, and the write-ahead log to which it appends from now on.
 *
 * <p>Read the contents of the snapshot with {@link SnapshotFile#open}. The file exists unless {@code image.snapshot()}
 * ends at {@link EntryId#ZERO}.
 */
public record Recovered(Image image, Wal wal) {
    /**
     * Recovers a disk. If another power failure interrupts recovery at any point, it can safely be run again.
     *
     * @throws CorruptException if a file is corrupt, is missing, or belongs to another node
     * @throws IOException if the disk is not formatted or an I/O error occurs
     */
    public static Recovered recover(Disk disk, WalOptions options) throws IOException {
        List<String> files = disk.list();
        LogReplay replay = replay(disk, files);
        Image image = join(disk, files, replay);
        boolean isCopied = rewrite(disk, files, replay, image);
        Wal wal = new Wal(disk, options, replay);
        if (!isCopied) {
            wal.syncNamesBeforeWriting();
        }
        try {
            if (!wal.last().equals(image.last())) {
                wal.reset(image.last());
            }
            record(wal, image.hardState());
        } catch (IOException | RuntimeException e) {
            wal.close();
            throw e;
        }
        return new Recovered(image, wal);
    }

    private static void record(Wal wal, HardState recovered) throws IOException {
        try {
            wal.append(recovered, List.of());
        } catch (DiskFullException e) {
            // The next recovery derives the same term and commit index from the snapshot and the entries.
        }
    }

    /** Returns the state that {@link #recover} would find, without writing. That state is not known to be durable. */
    public static Image inspect(Disk disk) throws IOException {
        List<String> files = disk.list();
        return join(disk, files, replay(disk, files));
    }

    static LogReplay replay(Disk disk, List<String> files) throws IOException {
        if (!FileNames.segments(files).isEmpty()) {
            return LogReplay.of(disk, files);
        }
        if (!FileNames.snapshots(files).isEmpty()) {
            throw new CorruptException(disk.toString(), "holds snapshots, but the log is missing");
        }
        throw new IOException(disk + " is not formatted; a new replica is formatted once before its first start");
    }

    private static Image join(Disk disk, List<String> files, LogReplay replay) throws IOException {
        return Image.of(replay, readNewest(disk, files, replay.header().identity()));
    }

    private static @Nullable Snapshot readNewest(Disk disk, List<String> files, Identity identity) throws IOException {
        List<EntryId> snapshots = FileNames.snapshots(files);
        return snapshots.isEmpty() ? null : readSnapshot(disk, snapshots.get(snapshots.size() - 1), identity);
    }

    static Snapshot readSnapshot(Disk disk, EntryId last, Identity identity) throws IOException {
        try (SnapshotFile file = SnapshotFile.open(disk, identity.clusterId(), last)) {
            file.verify();
            return file.meta();
        }
    }

    /**
     * Rewrites the last segment and the newest snapshot. If the node stopped because a sync failed, their contents may
     * exist only in the page cache and never reach the disk. All other files were synced successfully before anything
     * depended on them.
     *
     * @return false if a file was overwritten in place, because the disk had no space for a copy
     */
    private static boolean rewrite(Disk disk, List<String> files, LogReplay replay, Image image) throws IOException {
        deleteUnfinished(disk, files);
        for (long sequence : FileNames.segments(files)) {
            if (sequence < replay.segments().get(0).sequence()) {
                disk.delete(FileNames.segment(sequence));
            }
        }
        Segment last = replay.segments().get(replay.segments().size() - 1);
        boolean isCopied = rewriteSegment(disk, last.fileName(), replay);
        String torn = replay.torn();
        if (torn != null) {
            disk.delete(torn);
        }
        EntryId snapshot = image.snapshot().last();
        if (snapshot.index() > 0) {
            isCopied &= rewriteSnapshot(disk, image.identity().clusterId(), snapshot);
        }
        disk.syncDirectory();
        if (isCopied) {
            SnapshotFile.purge(disk);
        } else {
            SnapshotFile.purgeToNewest(disk);
        }
        return isCopied;
    }

    private static boolean rewriteSegment(Disk disk, String name, LogReplay replay) throws IOException {
        try {
            WholeFile.replace(disk, name, replay.tail());
            return true;
        } catch (DiskFullException e) {
            deleteUnfinished(disk, disk.list());
            WholeFile.rewritePrefix(disk, name, replay.tail());
            return false;
        }
    }

    private static boolean rewriteSnapshot(Disk disk, long clusterId, EntryId last) throws IOException {
        try (SnapshotFile file = SnapshotFile.open(disk, clusterId, last)) {
            file.rewrite(disk, clusterId);
            return true;
        } catch (DiskFullException e) {
            try (SnapshotFile file = SnapshotFile.open(disk, clusterId, last)) {
                file.rewriteInPlace();
            }
            return false;
        }
    }

    private static void deleteUnfinished(Disk disk, List<String> files) throws IOException {
        for (String unfinished : FileNames.unfinished(files)) {
            disk.delete(unfinished);
        }
    }
}
