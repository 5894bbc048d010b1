package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.StorageJob.DropIncomplete;
import dev.ariadne.raft.node.StorageJob.DropReceived;
import dev.ariadne.raft.node.StorageJob.KeepChunk;
import dev.ariadne.raft.node.StorageResult.ChunkKept;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives a snapshot from the leader. The storage worker stores the chunks, and the core gets an
 * {@link InstallSnapshot} message only when the snapshot is complete or no longer needed.
 */
final class IncomingSnapshots {
    private final NodeId id;
    private final RawNode raw;
    private final Outbox outbox;
    private final Consumer<StorageJob> storage;

    /** The last entry of the snapshot that is partly stored, or null. */
    private @Nullable EntryId incomplete;

    IncomingSnapshots(NodeId id, RawNode raw, Outbox outbox, Consumer<StorageJob> storage) {
        this.id = id;
        this.raw = raw;
        this.outbox = outbox;
        this.storage = storage;
    }

    void onChunk(SnapshotChunk chunk) {
        if (chunk.term() != raw.term() || raw.isRestoring()) {
            // Ignore the chunk. It is from an old term, or it is from a new leader whose heartbeat has not arrived yet,
            // or another snapshot is being installed.
            return;
        }
        if (chunk.snapshot().index() <= raw.commit()) {
            respond(chunk, chunk.size()); // the remaining chunks are not needed
            raw.step(install(chunk));
        } else {
            storage.accept(new KeepChunk(chunk));
        }
    }

    /** Acknowledges a chunk that the storage worker has stored. */
    void onChunkKept(ChunkKept kept) {
        incomplete = kept.chunk().snapshot().last();
        respond(kept.chunk(), kept.received());
    }

    /** Abandons the transfer if this node has caught up in another way, for example from the log of a new leader. */
    void tick() {
        if (incomplete != null && incomplete.index() <= raw.commit()) {
            storage.accept(new DropIncomplete(incomplete));
            incomplete = null;
        }
    }

    /** Passes a complete snapshot to the core, and deletes its file if the core does not install it. */
    void onSnapshotReceived(SnapshotChunk chunk) {
        incomplete = null;
        respond(chunk, chunk.size());
        if (!raw.isRestoring()) {
            raw.step(install(chunk));
        }
        if (!chunk.snapshot().last().equals(raw.restoring())) {
            storage.accept(new DropReceived(chunk.snapshot().last()));
        }
    }

    private InstallSnapshot install(SnapshotChunk chunk) {
        return new InstallSnapshot(chunk.from(), id, chunk.term(), chunk.snapshot());
    }

    private void respond(SnapshotChunk chunk, long received) {
        outbox.send(new SnapshotChunkResponse(
                id, chunk.from(), raw.term(), chunk.snapshot().last(), received, chunk.size()));
    }
}
