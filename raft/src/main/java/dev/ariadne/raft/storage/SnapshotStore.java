package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Snapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Saves and loads the snapshots of an application that drives the Raft core itself. The snapshots share a disk with the
 * {@link Wal}, and {@link Recovered#recover} finds the newest one. This class is not thread-safe.
 */
public final class SnapshotStore {
    /** The size of the pieces in a file. Each piece has its own checksum. */
    private static final int PIECE_BYTES = 64 << 10;

    private final Disk disk;
    private final long clusterId;

    /** Creates the store for the disk of a node. The identity must be the one with which the disk was formatted. */
    public SnapshotStore(Disk disk, Identity identity) {
        this.disk = disk;
        clusterId = identity.clusterId();
    }

    /**
     * Writes a snapshot atomically, and deletes all snapshots except the newest two. The snapshot is durable when this
     * method returns, so the caller may then call {@link Wal#compact} or {@link Wal#reset}.
     *
     * @param state the serialized state machine as of the snapshot's last entry
     * @throws IllegalArgumentException if the snapshot covers no entry or has no voter
     * @throws DiskFullException if the disk is full; the call may be retried
     * @throws IOException after any other I/O error; the node must restart and recover
     */
    public void save(Snapshot snapshot, Bytes state) throws IOException {
        // Recovery would reject such a file, and the node could not start again.
        checkArgument(
                snapshot.index() > 0 && !snapshot.configuration().voters().isEmpty(),
                "a snapshot must cover an entry and have a voter, but it ends at %s with the voters %s",
                snapshot.last(),
                snapshot.configuration().voters());
        SnapshotWriter writer = SnapshotWriter.create(disk, clusterId, snapshot);
        try {
            for (ByteBuffer rest = state.buffer(); rest.hasRemaining(); ) {
                byte[] piece = new byte[Math.min(PIECE_BYTES, rest.remaining())];
                rest.get(piece);
                writer.append(Bytes.wrap(piece));
            }
            writer.commit();
        } catch (DiskFullException e) {
            writer.abort();
            throw e;
        }
        SnapshotFile.purge(disk);
    }

    /**
     * Returns the state that was saved with a snapshot.
     *
     * @throws CorruptException if the file is corrupt
     * @throws IOException if the disk does not have this snapshot, or an I/O error occurs
     */
    public Bytes load(Snapshot snapshot) throws IOException {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        try (SnapshotFile file = SnapshotFile.open(disk, clusterId, snapshot.last())) {
            file.pieces().forEachRemaining(piece -> state.writeBytes(piece.toByteArray()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return Bytes.wrap(state.toByteArray());
    }
}
