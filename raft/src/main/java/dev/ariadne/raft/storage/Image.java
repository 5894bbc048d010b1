package dev.ariadne.raft.storage;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node as stored on its disk.
 *
 * @param hardState the hard state. Its term is at least that of the snapshot and of the last entry. Its commit index
 *     lies between the snapshot and the last entry.
 * @param snapshot the newest snapshot, or {@link Snapshot#NOTHING}
 * @param before the entry just before the first of {@code entries}, at or before the end of the snapshot
 * @param entries all remaining log entries, without gaps; the snapshot may cover some of them
 */
public record Image(Identity identity, HardState hardState, Snapshot snapshot, EntryId before, List<Entry> entries) {
    public Image {
        entries = List.copyOf(entries);
    }

    /** The last entry of the log. */
    public EntryId last() {
        return entries.isEmpty() ? before : entries.get(entries.size() - 1).id();
    }

    /**
     * Combines the log with the newest snapshot.
     *
     * @param newest null if there is no snapshot
     */
    static Image of(LogReplay replay, @Nullable Snapshot newest) throws CorruptException {
        Snapshot snapshot = newest != null ? newest : Snapshot.NOTHING;
        requireNoHole(replay, snapshot);
        boolean keepsLog = contains(replay, snapshot.last());
        EntryId before = keepsLog ? replay.before() : snapshot.last();
        List<Entry> entries = keepsLog ? replay.entries() : List.of();
        long lastTerm = keepsLog ? replay.last().term() : snapshot.last().term();
        HardState state = raise(replay.state(), lastTerm, snapshot.index());
        return new Image(replay.header().identity(), state, snapshot, before, entries);
    }

    private static void requireNoHole(LogReplay replay, Snapshot snapshot) throws CorruptException {
        if (snapshot.index() < replay.before().index()) {
            throw new CorruptException(
                    replay.segments().get(0).fileName(),
                    "the log begins after entry " + replay.before() + ", but the newest snapshot ends at "
                            + snapshot.last());
        }
        boolean conflict = snapshot.index() <= replay.last().index() && !contains(replay, snapshot.last());
        if (conflict
                && snapshot.index()
                        <= Math.max(replay.state().commit(), replay.before().index())) {
            throw new CorruptException(
                    FileNames.snapshot(snapshot.last()), "ends at an entry that the log has committed differently");
        }
    }

    private static boolean contains(LogReplay replay, EntryId id) {
        long position = id.index() - replay.before().index();
        if (position < 0 || position > replay.entries().size()) {
            return false;
        }
        EntryId present = position == 0
                ? replay.before()
                : replay.entries().get((int) position - 1).id();
        return present.equals(id);
    }

    /**
     * Raises the term and the commit index to match the snapshot. This is needed if power failed after a snapshot of a
     * later term was installed, but before that term and commit index were written to the log.
     */
    private static HardState raise(HardState state, long term, long commit) {
        boolean isLater = term > state.term();
        return new HardState(
                isLater ? term : state.term(), isLater ? null : state.vote(), Math.max(state.commit(), commit));
    }
}
