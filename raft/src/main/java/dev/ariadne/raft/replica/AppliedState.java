package dev.ariadne.raft.replica;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Applies log entries and snapshots to the user's state machine. */
final class AppliedState<R extends @Nullable Object> {
    private final ReplicatedState<R> state;
    private EntryId last = EntryId.ZERO;

    AppliedState(ReplicatedState<R> state) {
        this.state = state;
    }

    /** Applies an entry, and returns its result, or null if the entry has no command. */
    @Nullable
    R apply(Entry entry) {
        last = entry.id();
        return entry.data().isEmpty() ? null : state.apply(entry.index(), entry.data());
    }

    Iterable<Bytes> snapshot() {
        return state.snapshot();
    }

    void restore(Snapshot snapshot, Iterator<Bytes> pieces) {
        last = snapshot.last();
        state.restore(pieces);
    }

    Backups.Contents backup(long clusterId, Configuration configuration, AddressBook addresses) {
        return new Backups.Contents(clusterId, new Snapshot(last, configuration, addresses), snapshot());
    }
}
