package dev.ariadne.kvstore.host;

import com.google.common.hash.Hashing;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.machine.NewCluster;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.ReadOnlyDirectory;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.CorruptException;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A copy of the whole store at one revision. A backup file has the same format as the response to
 * {@code GET /v1/snapshot} and as a node's own snapshot files.
 *
 * @param clusterId the ID of the cluster that the backup was taken from
 * @param snapshot the last entry that the backup includes, and the membership at that entry
 */
public record Backup(Path file, long clusterId, Snapshot snapshot, KvState state) {
    /**
     * Reads and verifies a backup file.
     *
     * @throws IOException with a one-line message that locates the corruption, if the file is invalid
     */
    public static Backup read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + ": there is no such file");
        }
        try (ReadOnlyDirectory directory = ReadOnlyDirectory.of(parent(file));
                SnapshotFile contents = SnapshotFile.openAny(directory, String.valueOf(file.getFileName()))) {
            contents.verify();
            KvState state = KvState.read(contents.pieces());
            if (state.applied() != contents.meta().index()) {
                throw new CodecException("its state ends at entry " + state.applied() + ", but its header says "
                        + contents.meta().last());
            }
            return new Backup(file, contents.clusterId(), contents.meta(), state);
        } catch (CodecException | UncheckedIOException e) {
            throw new IOException(file + " is not a valid backup: " + e.getMessage(), e);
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
     * @param sessionsMax the session limit of the old cluster
     * @throws IOException with a one-line message if the directory cannot be used
     */
    public static Backup ofNode(Path directory, int sessionsMax) throws IOException {
        try (ReadOnlyDirectory disk = ReadOnlyDirectory.ofStoppedNode(directory)) {
            Image image = Recovered.inspect(disk);
            KvState state = NewCluster.state(disk, image, image.last().index(), sessionsMax);
            if (state.applied() == 0) {
                throw new IOException(directory + " belongs to a node that has not joined a cluster yet");
            }
            Snapshot last = new Snapshot(
                    image.last(),
                    image.snapshot().configuration(),
                    image.snapshot().addresses());
            return new Backup(directory, image.identity().clusterId(), last, state);
        } catch (CorruptException e) {
            throw new IOException(directory + " is damaged: " + e.getMessage(), e);
        } catch (IllegalStateException | UncheckedIOException e) {
            throw new IOException(directory + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Formats the data directory of one initial member of a new cluster, with the contents of this backup. All initial
     * members must be restored from the same backup. Keys keep their revisions and sessions keep their IDs. New
     * revisions and session IDs are far higher than any that the old cluster issued.
     *
     * @param id the ID of the node, starting at 1
     * @param cluster the peer addresses of the new cluster's nodes, in the order of their IDs
     * @param name distinguishes the new cluster from another one that was restored from this backup with the same
     *     addresses
     * @throws IOException with a one-line message if formatting fails or the directory is not empty
     */
    public void restore(int id, List<Address> cluster, String name, Path directory) throws IOException {
        NodeId node = NodeId.of(id);
        AddressBook members = AddressBook.EMPTY;
        for (int i = 0; i < cluster.size(); i++) {
            members = members.with(NodeId.of(i + 1), new Contact(cluster.get(i).toString(), 0));
        }
        Configuration voters =
                Configuration.of(LongStream.rangeClosed(1, cluster.size()).toArray());
        long incarnation = new SecureRandom().nextLong() & Long.MAX_VALUE;
        Identity self = new Identity(newClusterId(cluster, name), node, incarnation);
        try (FileDisk disk = FileDisk.open(directory)) {
            NewCluster.format(disk, self, new Snapshot(NewCluster.beginning(snapshot.last()), voters, members), state);
        }
    }

    /** Returns the index after which the log of a restored cluster starts. */
    public long firstRevision() {
        return NewCluster.beginning(snapshot.last()).index();
    }

    /**
     * Derives an ID that is the same on all nodes that restore this backup with these arguments, and differs from the
     * old cluster's.
     */
    private long newClusterId(List<Address> cluster, String name) {
        return Hashing.sha256()
                .newHasher()
                .putLong(clusterId)
                .putLong(snapshot.last().term())
                .putLong(snapshot.index())
                .putLong(state.digest())
                .putString(cluster.toString(), StandardCharsets.UTF_8)
                .putString(name, StandardCharsets.UTF_8)
                .hash()
                .asLong();
    }

    private static Path parent(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IllegalArgumentException(file + " is not a file");
        }
        return parent;
    }
}
