package dev.ariadne.raft.core;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.LogStorage;
import dev.ariadne.raft.log.RaftLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects the mistakes of a loop that drives a {@link RawNode}, before they change the core's state. Otherwise the
 * core would fail much later and for no visible reason, or would count an entry as durable that is not.
 */
final class LoopCheck {
    private final LogStorage storage;
    private final RaftLog log;

    /** The ticket of the batch that was last passed to {@link RawNode#advance}. Each batch has its own instance. */
    private Ready.@Nullable Ticket advanced;

    /** The calls of {@link RawNode#applyConfChange} whose entries have not been reported as applied yet. */
    private long unreportedChanges;

    LoopCheck(LogStorage storage, RaftLog log) {
        this.storage = storage;
        this.log = log;
    }

    static void checkRecovered(LogStorage storage, HardState hardState) {
        checkArgument(
                hardState.commit() <= storage.lastIndex(),
                "the hard state has the commit index %s, but the log ends at %s; recover all entries, and never write a hard state before its entries",
                hardState.commit(),
                storage.lastIndex());
    }

    void checkCompaction() {
        checkState(
                storage.firstIndex() <= log.applying() + 1 || log.pendingSnapshot() != null,
                "the log was compacted up to entry %s, but the entries after %s have not been applied; compact only up to applied()",
                storage.firstIndex() - 1,
                log.applying());
    }

    @SuppressWarnings("ReferenceEquality") // two batches can have equal tickets
    void checkAdvancedOnce(Ready ready) {
        checkState(
                ready.ticket() != advanced,
                "advance was called twice for one Ready; call it once for each result of ready()");
    }

    void advanced(Ready ready) {
        advanced = ready.ticket();
    }

    /** Checks that the storage has everything that the core is about to drop from its own memory. */
    void checkStored(Ready.Ticket ticket, long term) {
        EntryId snapshot = ticket.snapshot();
        checkState(
                snapshot == null || storage.snapshot().index() >= snapshot.index(),
                "the log lacks the snapshot %s of this Ready; install Ready.snapshot() with MemoryLog.reset before you call advance or persisted",
                snapshot);
        EntryId last = ticket.last();
        if (last != null && ticket.term() == term && last.index() >= log.offset() && log.matches(last)) {
            checkState(
                    last.index() < storage.firstIndex() || storage.termAt(last.index()) == last.term(),
                    "the log lacks entry %s; append Ready.entries() of every batch to the log before you call advance or persisted",
                    last);
        }
    }

    void changeApplied() {
        unreportedChanges++;
    }

    /** Checks that the loop has skipped neither a batch nor a membership change, and counts the changes as reported. */
    void checkApplied(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        checkState(
                entries.get(0).index() <= log.applied() + 1,
                "entry %s was reported as applied before entry %s; apply Ready.committed() of every batch, and report the batches in their order",
                entries.get(0).index(),
                log.applied() + 1);
        for (Entry entry : entries) {
            if (entry.change() != null && entry.index() > log.applied()) {
                checkState(
                        unreportedChanges > 0,
                        "entry %s is a membership change; pass it to applyConfChange before you call advance or applied",
                        entry.id());
                unreportedChanges--;
            }
        }
    }
}
