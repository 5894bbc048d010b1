package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;

/** The result of a {@link StorageJob}, which the storage worker sends to the loop. */
sealed interface StorageResult {
    /**
     * The write is durable.
     *
     * @param installed the pieces of the snapshot to install; empty if the write had no snapshot
     */
    record Written(StorageJob.Write write, List<Bytes> installed) implements StorageResult {}

    /** A slice of the snapshot was written, and more remains. */
    record SnapshotContinues() implements StorageResult {}

    /** A local snapshot is durable. Its pieces have the given total size. */
    record SnapshotSaved(Snapshot snapshot, long bytes) implements StorageResult {}

    /** A local snapshot was abandoned and deleted because the disk was full. */
    record SnapshotGivenUp() implements StorageResult {}

    /** The state machine threw an exception while it produced a snapshot, and the worker ignores all further jobs. */
    record SnapshotFailed(Snapshot snapshot, RuntimeException cause) implements StorageResult {}

    /** The disk is full. The write and all later jobs wait until a {@code TryAgain} job finds free space. */
    record DiskFull() implements StorageResult {}

    /** A chunk was read from a snapshot file. */
    record ChunkRead(NodeId to, Snapshot snapshot, long offset, long size, Bytes data) implements StorageResult {}

    /** The snapshot file no longer exists. */
    record ChunkMissing(NodeId to, Snapshot snapshot) implements StorageResult {}

    /**
     * Confirms that the first {@code received} bytes of a snapshot file are stored. {@code chunk} identifies that file.
     */
    record ChunkKept(SnapshotChunk chunk, long received) implements StorageResult {}

    /** The received file is complete and verified. */
    record SnapshotReceived(SnapshotChunk lastChunk) implements StorageResult {}

    /** The disk failed, and the worker ignores all further jobs. */
    record Failed(String reason) implements StorageResult {}
}
