package dev.ariadne.raft.log;

import static com.google.common.base.Verify.verify;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The core's view of the log: the durable part in a {@link LogStorage}, followed by the unstable part, which is not
 * durable yet.
 *
 * <p>Each unstable entry is handed out to the application for writing exactly once ({@link #takeUnstable}). It stays in
 * the unstable part until the application reports that it is durable ({@link #persisted}). A new leader may have
 * replaced the entry in the meantime. The report refers to the entry that was handed out, so the report counts only if
 * the entry at that index still has the same term.
 */
@Internal
public final class RaftLog {
    private final LogStorage storage;

    /** The entries starting at {@link #offset}, which are not known to be durable. */
    private final List<Entry> unstable = new ArrayList<>();

    /** The index of the first unstable entry, or of the next entry if all entries are durable. */
    private long offset;

    /** Unstable entries below this index have been handed out. Invariant: {@code offset <= handedOut <= lastIndex + 1}. */
    private long handedOut;

    /** A snapshot from the leader that is not known to be durable. No entry is applied while it is pending. */
    private @Nullable Snapshot pendingSnapshot;

    private boolean snapshotHandedOut;

    /** Highest index known to be committed. Invariant: {@code applied <= applying <= commit <= lastIndex}. */
    private long commit;

    /** Highest index handed out for applying. */
    private long applying;

    /** Highest index the state machine has applied. */
    private long applied;

    /**
     * The size of the entries that were handed out for applying but are not applied yet. The next field is the limit on
     * this size.
     */
    private long applyingBytes;

    private final long applyingBytesMax;

    /** Whether the last batch of committed entries was cut short by the size limit, or the limit has been reached. */
    private boolean applyingPaused;

    /** Whether unstable entries may be handed out for applying, because the application persists them first. */
    private final boolean appliesUnstable;

    /**
     * Creates a log on top of recovered storage.
     *
     * @param commit the recovered commit index; the state machine starts from the storage's snapshot
     * @param applyingBytesMax the maximum size of committed entries that are handed out but not applied yet; one entry
     *     is always allowed
     */
    public RaftLog(LogStorage storage, long commit, long applyingBytesMax, boolean appliesUnstable) {
        this.storage = storage;
        this.applyingBytesMax = applyingBytesMax;
        this.appliesUnstable = appliesUnstable;
        offset = storage.lastIndex() + 1;
        handedOut = offset;
        applying = storage.snapshot().index();
        applied = applying;
        this.commit = Math.max(commit, applied);
        verify(this.commit <= lastIndex(), "commit %s beyond the log's end %s", commit, lastIndex());
    }

    public long firstIndex() {
        return pendingSnapshot != null ? pendingSnapshot.index() + 1 : storage.firstIndex();
    }

    public long lastIndex() {
        return offset + unstable.size() - 1;
    }

    public EntryId last() {
        return new EntryId(termAt(lastIndex()), lastIndex());
    }

    public long commit() {
        return commit;
    }

    public long applied() {
        return applied;
    }

    /** Returns the highest index that was handed out for applying. */
    public long applying() {
        return applying;
    }

    /** Returns the first index that is not known to be durable. */
    public long offset() {
        return offset;
    }

    /** Returns the first index that has not been handed out for writing. */
    public long handedOut() {
        return handedOut;
    }

    public int unstableCount() {
        return unstable.size();
    }

    /** The latest durable snapshot. */
    public Snapshot snapshot() {
        return storage.snapshot();
    }

    /** Returns the last entry of the snapshot that is being installed, or null if no snapshot is pending. */
    public @Nullable EntryId pendingSnapshot() {
        return pendingSnapshot == null ? null : pendingSnapshot.last();
    }

    /** Returns the term of the entry at an index, or zero if the term is unknown. */
    public long termAt(long index) {
        if (index >= offset) {
            return index > lastIndex()
                    ? 0
                    : unstable.get((int) (index - offset)).term();
        }
        if (pendingSnapshot != null) {
            return index == pendingSnapshot.index() ? pendingSnapshot.last().term() : 0;
        }
        return storage.termAt(index);
    }

    /**
     * Whether this log contains the entry. If it does, the Log Matching Property guarantees that all earlier entries
     * match too.
     */
    public boolean matches(EntryId id) {
        return termAt(id.index()) == id.term() && id.index() <= lastIndex();
    }

    /** Returns the entries starting at {@code from} that fit in {@code maxBytes}, but at least one. */
    public List<Entry> entries(long from, long maxBytes) {
        return slice(from, lastIndex() + 1, maxBytes);
    }

    /** Returns the entries in {@code [from, to)} that fit in {@code maxBytes}, but at least one. */
    public List<Entry> slice(long from, long to, long maxBytes) {
        if (from >= to) {
            return List.of();
        }
        if (from >= offset) {
            return MemoryLog.limit(unstable.subList((int) (from - offset), (int) (to - offset)), maxBytes);
        }
        List<Entry> stable = storage.entries(from, Math.min(to, offset), maxBytes);
        if (to <= offset || stable.size() < offset - from) {
            return stable;
        }
        List<Entry> both = new ArrayList<>(stable);
        both.addAll(unstable.subList(0, (int) (to - offset)));
        return MemoryLog.limit(both, maxBytes);
    }

    /** The effect of an append on the unstable part of the log. */
    public enum Appending {
        /** The entries were added at the end. */
        EXTENDED,
        /** The entries replaced the whole unstable part, and possibly durable entries before it. */
        REPLACED,
        /** The entries replaced a suffix of the unstable part. */
        TRUNCATED
    }

    /** Appends entries. A leader only extends its log. A follower may replace a suffix, but never a committed entry. */
    public Appending append(List<Entry> entries) {
        if (entries.isEmpty()) {
            return Appending.EXTENDED;
        }
        long first = entries.get(0).index();
        verify(first > commit, "entry %s would replace a committed one (commit %s)", first, commit);
        verify(first <= lastIndex() + 1, "entry %s leaves a gap after %s", first, lastIndex());
        Appending done = Appending.EXTENDED;
        if (first <= lastIndex()) {
            done = first <= offset ? Appending.REPLACED : Appending.TRUNCATED;
            offset = Math.min(offset, first);
            unstable.subList(Math.max(0, (int) (first - offset)), unstable.size())
                    .clear();
            handedOut = Math.min(handedOut, first);
        }
        unstable.addAll(entries);
        return done;
    }

    /**
     * Returns the index of the first given entry that this log lacks or has with a different term, or zero if the log
     * has all of them. A follower appends only from that index, because a delayed, shorter message must not truncate
     * newer entries (§5.3, "if an existing entry conflicts").
     */
    public long firstConflict(List<Entry> entries) {
        for (Entry entry : entries) {
            if (!matches(entry.id())) {
                return entry.index();
            }
        }
        return 0;
    }

    /**
     * Returns the last entry at or below {@code index} whose term is at most {@code term}. If another log has
     * {@code term} at {@code index}, the entries after the returned one cannot match that log. One round trip can
     * therefore skip a whole term of conflicting entries (§5.3).
     */
    public EntryId lastAtMost(long index, long term) {
        for (long i = index; i >= firstIndex() - 1; i--) {
            long own = termAt(i);
            if (own <= term) {
                return new EntryId(own, i);
            }
        }
        return new EntryId(0, Math.min(index, firstIndex() - 1));
    }

    /** Raises the commit index, and never lowers it. Returns whether it changed. */
    public boolean commitTo(long index) {
        verify(index <= lastIndex(), "commit %s beyond the log's end %s", index, lastIndex());
        if (index <= commit) {
            return false;
        }
        commit = index;
        return true;
    }

    /** Replaces the whole log with a snapshot that extends beyond the commit index (§7). */
    public void restore(Snapshot snapshot) {
        verify(snapshot.index() > commit, "snapshot %s is behind commit %s", snapshot.last(), commit);
        unstable.clear();
        offset = snapshot.index() + 1;
        handedOut = offset;
        commit = snapshot.index();
        pendingSnapshot = snapshot;
        snapshotHandedOut = false;
    }

    public boolean hasUnstable() {
        return handedOut <= lastIndex() || (pendingSnapshot != null && !snapshotHandedOut);
    }

    /** Hands out the entries that have not been handed out for writing yet. */
    public List<Entry> takeUnstable() {
        if (handedOut > lastIndex()) {
            return List.of();
        }
        List<Entry> fresh = List.copyOf(unstable.subList((int) (handedOut - offset), unstable.size()));
        handedOut = lastIndex() + 1;
        return fresh;
    }

    /** Returns the last unstable entry, or null if all entries are durable. */
    public @Nullable EntryId lastUnstable() {
        return unstable.isEmpty() ? null : last();
    }

    /** Hands out the pending snapshot for installation. Returns null if no snapshot is waiting to be handed out. */
    public @Nullable Snapshot takeSnapshot() {
        if (snapshotHandedOut) {
            return null;
        }
        snapshotHandedOut = pendingSnapshot != null;
        return pendingSnapshot;
    }

    /**
     * Records that the entries up to {@code last} are durable, in the form in which they were handed out. Returns false
     * if that entry has been replaced since, or was already known to be durable.
     */
    public boolean persisted(EntryId last) {
        if (last.index() < offset || !matches(last)) {
            return false;
        }
        verify(last.index() < handedOut, "the storage speaks of %s, handed out are those before %s", last, handedOut);
        unstable.subList(0, (int) (last.index() + 1 - offset)).clear();
        offset = last.index() + 1;
        return true;
    }

    /** Records that the storage and the state machine have installed this snapshot. */
    public void installed(EntryId last) {
        if (pendingSnapshot == null || !pendingSnapshot.last().equals(last)) {
            return; // a newer snapshot has arrived in the meantime
        }
        pendingSnapshot = null;
        snapshotHandedOut = false;
        applying = last.index();
        applied = last.index();
        applyingBytes = 0;
        applyingPaused = false;
    }

    public boolean hasCommitted() {
        return !applyingPaused && pendingSnapshot == null && applying < appliable();
    }

    /** Hands out the next committed entries to apply, up to the size limit. */
    public List<Entry> takeCommitted() {
        if (!hasCommitted()) {
            return List.of();
        }
        List<Entry> next = slice(applying + 1, appliable() + 1, applyingBytesMax - applyingBytes);
        applying += next.size();
        applyingBytes += size(next);
        applyingPaused = applyingBytes >= applyingBytesMax || applying < appliable();
        return next;
    }

    /** Only durable entries are applied, so that the state machine never depends on entries that a crash could lose. */
    private long appliable() {
        return appliesUnstable ? commit : Math.min(commit, offset - 1);
    }

    /** Records that the state machine has applied these entries, which must be the oldest outstanding ones. */
    public void applied(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        long last = entries.get(entries.size() - 1).index();
        verify(last <= applying, "applied %s, beyond %s, the last one handed out", last, applying);
        applied = Math.max(applied, last); // a snapshot may already have advanced the index
        applyingBytes = last == applying ? 0 : Math.max(0, applyingBytes - size(entries));
        applyingPaused = applyingBytes >= applyingBytesMax;
    }

    private static long size(List<Entry> entries) {
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += entry.size();
        }
        return bytes;
    }
}
