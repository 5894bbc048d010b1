package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.storage.Disk.DiskFile;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Reassembles a snapshot file from the chunks that another node sends. The snapshot takes effect when {@link #install}
 * returns.
 *
 * <p>After a {@link DiskFullException}, the caller may abort or retry the installation. After any exception other than
 * that or {@link CorruptException}, nothing may be retried and the node must stop.
 */
@Internal
public final class SnapshotReceiver {
    private final Disk disk;
    private final long clusterId;
    private final Snapshot snapshot;
    private final String name;
    private final long size;
    private final DiskFile file;

    private long received;

    private boolean verified;
    private boolean installed;

    private SnapshotReceiver(Disk disk, long clusterId, Snapshot snapshot, long size) throws IOException {
        this.disk = disk;
        this.clusterId = clusterId;
        this.snapshot = snapshot;
        this.size = size;
        name = FileNames.snapshot(snapshot.last());
        file = disk.create(partial());
    }

    /**
     * Creates the file under a temporary name. There must be at most one receiver for each snapshot.
     *
     * @param snapshot the metadata that the sender announced
     * @param size the size of the whole file in bytes
     */
    public static SnapshotReceiver create(Disk disk, long clusterId, Snapshot snapshot, long size) throws IOException {
        return new SnapshotReceiver(disk, clusterId, snapshot, size);
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    /** Returns the size of the whole file in bytes. */
    public long size() {
        return size;
    }

    /** Returns the number of bytes received, which is the offset at which the next chunk must start. */
    public long received() {
        return received;
    }

    public boolean isComplete() {
        return received == size;
    }

    public void write(long offset, Bytes chunk) throws IOException {
        checkArgument(offset == received, "the chunk at %s does not begin at %s", offset, received);
        checkArgument(chunk.length() <= size - received, "%s bytes at %s exceed %s", chunk.length(), received, size);
        WholeTransfer.write(file, offset, chunk.buffer());
        received += chunk.length();
    }

    /**
     * Syncs and verifies the complete file.
     *
     * @throws CorruptException if the file is corrupt or is not the announced snapshot; the file is then deleted
     */
    public void finish() throws IOException {
        checkState(isComplete(), "only %s of %s bytes are here", received, size);
        file.sync();
        file.close();
        try (SnapshotFile written = SnapshotFile.open(disk, clusterId, partial())) {
            written.verify();
            if (!written.meta().equals(snapshot)) {
                throw new CorruptException(partial(), "holds " + written.meta() + ", not " + snapshot);
            }
        } catch (CorruptException e) {
            disk.delete(partial());
            throw e;
        }
        verified = true;
    }

    /** Durably renames the verified file to its final name, unless that has already been done. */
    public void install() throws IOException {
        checkState(verified, "%s is not verified", partial());
        if (!installed) {
            disk.rename(partial(), name);
            disk.syncDirectory();
            installed = true;
        }
    }

    /** Aborts the transfer and deletes the file. */
    public void abort() throws IOException {
        if (!verified) {
            file.close();
        }
        disk.delete(partial());
    }

    private String partial() {
        return name + FileNames.PARTIAL;
    }
}
