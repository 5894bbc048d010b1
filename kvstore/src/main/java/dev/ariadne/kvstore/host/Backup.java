package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.Command.OpenOffsetSession;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.machine.NewCluster;
import dev.ariadne.kvstore.machine.SessionIds;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.wiring.BackupFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * A copy of the whole store at one revision. A backup file has the same format as the response to
 * {@code GET /v1/snapshot} and as a node's own snapshot files.
 *
 * @param clusterId the ID of the cluster that the backup was taken from
 * @param snapshot the last entry that the backup includes, and the membership at that entry
 */
public record Backup(Path file, long clusterId, Snapshot snapshot, KvState state) {
    /**
     * Reads a backup file into memory, and verifies it. See {@link BackupFile} for a file that exceeds the heap.
     *
     * @throws IOException with a one-line message that locates the corruption, if the file is invalid
     */
    public static Backup read(Path file) throws IOException {
        return BackupFiles.read(file, contents -> {
            KvState state = KvState.read(contents.pieces());
            checkEnd(state.applied(), contents.meta());
            return new Backup(file, contents.clusterId(), contents.meta(), state);
        });
    }

    static void checkEnd(long applied, Snapshot header) throws CodecException {
        if (applied != header.index()) {
            throw new CodecException("its state ends at entry " + applied + ", but its header says " + header.last());
        }
    }

    /**
     * Builds a backup from the data directory of a stopped node. Use this if a majority is permanently lost or all
     * addresses have changed.
     *
     * <p>The backup includes every entry in the node's log, even if the node does not know that the entry is committed,
     * because a client may have received an acknowledgement for it. The backup may therefore contain writes that were
     * never acknowledged. It lacks the writes that had not reached this node.
     *
     * @throws IOException with a one-line message if the directory cannot be used, or does not record its session limit
     */
    public static Backup ofNode(Path directory) throws IOException {
        return ofNode(directory, OptionalInt.empty());
    }

    /**
     * Like {@link #ofNode(Path)}, for a directory that may not record its session limit.
     *
     * @param sessionsMax the session limit of the old cluster, which must not contradict the directory
     */
    public static Backup ofNode(Path directory, int sessionsMax) throws IOException {
        return ofNode(directory, OptionalInt.of(sessionsMax));
    }

    private static Backup ofNode(Path directory, OptionalInt stated) throws IOException {
        return BackupFiles.readStoppedNode(directory, (disk, image) -> {
            int sessionsMax = SessionLimit.ofStoppedNode(directory, disk, image, stated);
            KvState state = NewCluster.state(disk, image, image.last().index(), sessionsMax);
            Snapshot last = new Snapshot(
                    image.last(),
                    image.snapshot().configuration(),
                    image.snapshot().addresses());
            return new Backup(directory, image.identity().clusterId(), last, state);
        });
    }

    /**
     * Formats the data directory of one initial member of a new cluster, with the contents of this backup. All initial
     * members must be restored from the same backup. Keys keep their revisions and sessions keep their IDs. New
     * revisions and session IDs are far higher than any that the old cluster issued.
     *
     * @param id the ID of the node, starting at 1
     * @param cluster the peer addresses of the new cluster's nodes, in the order of their IDs
     * @param name distinguishes the new cluster from another one that was restored from this backup with the same
     *     addresses. It may be empty only for a cluster of one node.
     * @throws IOException with a one-line message if formatting fails or the directory is not empty
     */
    public void restore(int id, List<Address> cluster, String name, Path directory) throws IOException {
        restore(id, cluster, name, 0, directory);
    }

    /**
     * Like {@link #restore(int, List, String, Path)}, but the new revisions also exceed those of another cluster.
     *
     * @param after any revision that the cluster to replace has issued, or 0; the same on all members
     * @return the revision after which the new cluster starts
     */
    public long restore(int id, List<Address> cluster, String name, long after, Path directory) throws IOException {
        // Several members need offset session IDs, because identical arguments give them the indexes of an earlier
        // restore.
        int format = Math.max(snapshot.addresses().format(), cluster.size() > 1 ? OpenOffsetSession.FORMAT : 0);
        Snapshot source = new Snapshot(
                snapshot.last(),
                snapshot.configuration(),
                new AddressBook(snapshot.addresses().contacts(), format));
        BackupFiles.Origin origin = new BackupFiles.Origin(clusterId, source, state.digest());
        return BackupFiles.restore(
                origin, start -> SessionIds.restoredAt(start, state).pieces(), id, cluster, name, after, directory);
    }
}
