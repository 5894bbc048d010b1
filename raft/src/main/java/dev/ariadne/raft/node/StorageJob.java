package dev.ariadne.raft.node;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Ready;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request from the loop to the storage worker. */
sealed interface StorageJob {
    /** Makes the storage part of a {@link Ready} durable. */
    record Write(
            @Nullable HardState hardState,
            List<Entry> entries,
            @Nullable Snapshot install,
            List<Message> promises,
            Ready.Ticket ticket)
            implements StorageJob {
        static Write of(Ready ready) {
            return new Write(ready.hardState(), ready.entries(), ready.snapshot(), ready.promises(), ready.ticket());
        }
    }

    /**
     * Starts writing a snapshot file from an immutable view of the state.
     *
     * @param inTransit the older snapshots that followers are receiving, which the worker must not delete afterwards
     */
    record SaveSnapshot(Snapshot snapshot, Iterable<Bytes> pieces, Set<EntryId> inTransit) implements StorageJob {
        SaveSnapshot(Snapshot snapshot, Iterable<Bytes> pieces) {
            this(snapshot, pieces, ImmutableSet.of());
        }
    }

    /** Writes the next slice of the current snapshot. */
    record ContinueSnapshot() implements StorageJob {}

    /** Discards the log entries up to this index. */
    record Compact(long index) implements StorageJob {}

    /** Reads a chunk of a snapshot file for a follower. */
    record ReadChunk(NodeId to, Snapshot snapshot, long offset) implements StorageJob {}

    /** Stores a chunk of a snapshot file from the leader. */
    record KeepChunk(SnapshotChunk chunk) implements StorageJob {}

    /** Deletes a received snapshot that is no longer needed. */
    record DropReceived(EntryId last) implements StorageJob {}

    /** Deletes the received part of a snapshot that is no longer needed, unless the snapshot is complete by now. */
    record DropIncomplete(EntryId last) implements StorageJob {}

    /** Retries the writes that are waiting for free space. */
    record TryAgain() implements StorageJob {}
}
