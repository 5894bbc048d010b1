package dev.ariadne.raft.replica;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Restoration;
import dev.ariadne.raft.storage.SnapshotStream;
import dev.ariadne.raft.wiring.BackupFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates a new cluster from a {@linkplain Replica#backup backup}, or from the directory of a node whose cluster has
 * permanently lost its majority. The methods block, and need no running replica.
 */
public final class Backups {
    /** The contents of a backup that has not been written yet. Any thread may write it. */
    record Contents(long clusterId, Snapshot snapshot, Iterable<Bytes> pieces) {
        /** Writes the backup, and returns its last index. */
        long writeTo(Path file) throws IOException {
            try {
                BackupFiles.create(file, temporary -> {
                    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(temporary))) {
                        for (var frames = new SnapshotStream(clusterId, snapshot, pieces.iterator());
                                frames.hasNext(); ) {
                            out.write(frames.next().toByteArray());
                        }
                    }
                });
            } catch (IOException e) {
                throw new IOException("cannot write the backup " + file + ": " + FileErrors.line(e), e);
            }
            return snapshot.index();
        }
    }

    private Backups() {}

    /** Restores a backup to a cluster of one node, which needs no name. See {@link #restore(Path, Path, int, List, String)}. */
    public static void restore(Path backup, Path directory, int id, List<String> members) throws IOException {
        restore(backup, directory, id, members, "");
    }

    /**
     * Creates the data directory of one initial member of a new cluster. Restore every member from the same backup, with
     * the same list and name, and then start it with that list. The nodes of the new cluster reject those of the old
     * cluster. New log indexes are far higher than any that the backup's cluster used.
     *
     * @param directory a missing or empty directory, whose parent must exist
     * @param id the position of the node in {@code members}, starting at 1
     * @param clusterName distinguishes this cluster from others that were restored from the same backup with the same
     *     members. Use a new name each time. It may be empty only for a cluster of one node.
     * @throws IOException with a one-line message if the backup is corrupt or the directory cannot be used
     */
    public static void restore(Path backup, Path directory, int id, List<String> members, String clusterName)
            throws IOException {
        restore(backup, directory, id, members, clusterName, 0);
    }

    /**
     * Like {@link #restore(Path, Path, int, List, String)}, for a backup that does not come from the cluster that it
     * replaces. Fencing tokens then keep increasing too.
     *
     * @param after any log index of a command in the cluster to replace; the same on all members
     */
    public static void restore(
            Path backup, Path directory, int id, List<String> members, String clusterName, long after)
            throws IOException {
        List<Address> addresses = Replica.parse(members);
        checkArgument(id >= 1 && id <= members.size(), "node %s has no address in %s", id, members);
        BackupFiles.read(backup, contents -> {
            Hasher digest = Hashing.sha256().newHasher();
            contents.pieces()
                    .forEachRemaining(piece -> digest.putInt(piece.length()).putBytes(piece.buffer()));
            var origin = new BackupFiles.Origin(
                    contents.clusterId(), contents.meta(), digest.hash().asLong());
            BackupFiles.restore(origin, start -> contents.pieces(), id, addresses, clusterName, after, directory);
            return origin;
        });
    }

    /**
     * Writes a backup from the data directory of a stopped node, which is not modified.
     *
     * <p>The backup includes every entry in the node's log, even if the node does not know that the entry is committed,
     * because a client may have received an acknowledgement for it. The backup may therefore contain commands that were
     * never acknowledged. It lacks the commands that had not reached this node.
     *
     * @param state a new, empty state machine, on which this method replays the log
     * @param backup the file to create, which must not exist
     * @return the last entry in the backup. Among several survivors, choose the one with the highest term, and then
     *     with the highest index.
     * @throws IOException with a one-line message if the directory or the file cannot be used
     */
    public static EntryId fromDirectory(ReplicatedState<?> state, Path directory, Path backup) throws IOException {
        Contents contents = BackupFiles.readStoppedNode(directory, (disk, image) -> {
            AppliedState<?> machine = new AppliedState<>(state);
            Restoration.replay(disk, image, image.last().index(), machine::restore, machine::apply);
            // A restore replaces the membership, but the metadata of a snapshot needs a voter.
            Configuration self = Configuration.of(image.identity().nodeId().value());
            return machine.backup(image.identity().clusterId(), self, AddressBook.EMPTY);
        });
        contents.writeTo(backup);
        return contents.snapshot().last();
    }
}
