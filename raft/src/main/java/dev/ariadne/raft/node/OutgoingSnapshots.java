package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.SnapshotTransfers.Transfer;
import dev.ariadne.raft.node.StorageJob.ReadChunk;
import dev.ariadne.raft.node.StorageResult.ChunkMissing;
import dev.ariadne.raft.node.StorageResult.ChunkRead;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sends the leader's snapshot to followers. The storage worker reads one chunk at a time, and the next chunk is read
 * when the follower acknowledges the previous one. The core learns only whether the transfer succeeded.
 */
final class OutgoingSnapshots {
    private final NodeId id;
    private final RawNode raw;
    private final Outbox outbox;
    private final FollowerLinks links;
    private final Consumer<StorageJob> storage;
    private final Buggify buggify;
    private final AbandonedJobs abandoned;
    private final SnapshotTransfers transfers;

    /** @param resendTicks the ticks after which an unacknowledged chunk is resent */
    OutgoingSnapshots(
            NodeId id,
            RawNode raw,
            Outbox outbox,
            FollowerLinks links,
            Consumer<StorageJob> storage,
            Buggify buggify,
            AbandonedJobs abandoned,
            int resendTicks) {
        this.id = id;
        this.raw = raw;
        this.outbox = outbox;
        this.links = links;
        this.storage = storage;
        this.buggify = buggify;
        this.abandoned = abandoned;
        transfers = new SnapshotTransfers(resendTicks);
    }

    /** Starts the transfer that the core has requested with this message. */
    void start(InstallSnapshot install) {
        transfers.start(install.term(), install.to(), install.snapshot());
        storage.accept(new ReadChunk(install.to(), install.snapshot(), 0));
    }

    /** Resends overdue chunks, and abandons the transfers that have exceeded the retry limit. */
    void tick() {
        dropStaleTransfers();
        transfers.waitFor(links::isReceiving);
        for (NodeId to : transfers.tick()) {
            Transfer transfer = transfers.get(to);
            if (SnapshotTransfers.isHopeless(transfer) || buggify.at("raft.give-transfer-up")) {
                giveUp(to, "node " + to + " does not acknowledge it; check the disk and the link of that node");
            } else {
                storage.accept(new ReadChunk(to, transfer.snapshot(), transfer.offset()));
            }
        }
    }

    /**
     * Returns the last entries of the snapshots that followers are receiving. It omits a snapshot that the log no longer
     * continues, because its receiver needs a newer one anyway.
     */
    Set<EntryId> inTransit() {
        dropStaleTransfers();
        Set<EntryId> snapshots = transfers.snapshots();
        snapshots.removeIf(last -> raw.termAt(last.index()) == 0);
        return snapshots;
    }

    /** See {@link SnapshotTransfers#isProgressing}. */
    boolean isProgressing() {
        return transfers.isProgressing();
    }

    void disconnected(NodeId peer) {
        transfers.hurry(peer);
    }

    /** Sends a chunk that the storage worker has read, unless the transfer no longer needs that chunk. */
    void onChunkRead(ChunkRead chunk) {
        dropStaleTransfers();
        Transfer transfer = transfers.find(chunk.to(), chunk.snapshot().last());
        if (transfer != null && transfer.offset() == chunk.offset()) {
            outbox.send(new SnapshotChunk(
                    id, chunk.to(), raw.term(), chunk.snapshot(), chunk.offset(), chunk.size(), chunk.data()));
        }
    }

    /** Abandons a transfer whose snapshot can no longer be read. */
    void onChunkMissing(ChunkMissing missing) {
        dropStaleTransfers();
        if (transfers.find(missing.to(), missing.snapshot().last()) != null) {
            giveUp(missing.to(), "a newer snapshot has replaced it");
        }
    }

    void onChunkResponse(SnapshotChunkResponse response) {
        dropStaleTransfers();
        Transfer transfer = transfers.find(response.from(), response.last());
        if (transfer == null || response.term() != raw.term()) {
            return;
        }
        if (response.received() >= response.size()) {
            transfers.stop(response.from());
            raw.reportSnapshot(response.from(), true);
        } else if (response.received() != transfer.offset()) {
            transfers.moveTo(response.from(), response.received());
            storage.accept(new ReadChunk(response.from(), transfer.snapshot(), response.received()));
        }
    }

    private void dropStaleTransfers() {
        int dropped = transfers.keepOnly(raw.role() == Role.LEADER ? raw.term() : 0);
        for (int i = 0; i < dropped; i++) {
            abandoned.add(BackgroundJob.SNAPSHOT_SEND, "this node has lost its leadership");
        }
    }

    private void giveUp(NodeId to, String reason) {
        abandoned.add(BackgroundJob.SNAPSHOT_SEND, reason);
        transfers.abandon(to);
        raw.reportSnapshot(to, false);
    }
}
