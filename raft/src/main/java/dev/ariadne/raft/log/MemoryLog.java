package dev.ariadne.raft.log;

import static com.google.common.base.Verify.verify;

import java.util.ArrayList;
import java.util.List;

/** A {@link LogStorage} that keeps an in-memory copy of the entries that the application has made durable. */
public final class MemoryLog implements LogStorage {
    /** Contiguous entries, starting right after {@link #base}. */
    private final List<Entry> entries = new ArrayList<>();

    /** The entry just before the first one in memory. Invariant: {@code base.index <= snapshot.index}. */
    private EntryId base;

    private Snapshot snapshot;

    /**
     * Creates a log from recovered state.
     *
     * @param base the entry just before the first of {@code entries}; its index must not exceed the snapshot's
     */
    public MemoryLog(Snapshot snapshot, EntryId base, List<Entry> entries) {
        this.snapshot = snapshot;
        this.base = base;
        append(entries);
        verify(
                base.index() <= snapshot.index() && snapshot.index() <= lastIndex(),
                "snapshot %s outside the log after %s up to %s",
                snapshot.last(),
                base,
                lastIndex());
    }

    /** Appends entries. Existing entries at or after the first new index are discarded. */
    public void append(List<Entry> added) {
        if (added.isEmpty()) {
            return;
        }
        long first = added.get(0).index();
        if (first <= base.index() || first > lastIndex() + 1) {
            throw new IllegalArgumentException(
                    "entries from " + first + " precede the log or leave a gap after " + last()
                            + "; process every Ready once and in order, and install its snapshot before you append its entries");
        }
        entries.subList((int) (first - firstIndex()), entries.size()).clear();
        entries.addAll(added);
    }

    /** Records a snapshot of a prefix of this log. {@link #compact} may then discard that prefix. */
    public void snapshotTaken(Snapshot taken) {
        verify(taken.index() <= lastIndex(), "snapshot %s beyond the log's end %s", taken.last(), lastIndex());
        if (taken.index() > snapshot.index()) {
            snapshot = taken;
        }
    }

    /** Discards the entries up to and including {@code index}. A snapshot must cover them. */
    public void compact(long index) {
        verify(index <= snapshot.index(), "compaction to %s beyond the snapshot at %s", index, snapshot.index());
        if (index > base.index()) {
            EntryId newBase = new EntryId(termAt(index), index);
            entries.subList(0, (int) (index - base.index())).clear();
            base = newBase;
        }
    }

    /**
     * Returns the index up to which the log must be compacted to meet a size limit. After that compaction, the
     * remaining entries up to {@code index} take at most {@code bytesMax} bytes.
     */
    public long excess(long index, long bytesMax) {
        long bytes = 0;
        long from = index;
        while (from > base.index()) {
            bytes += entries.get((int) (from - firstIndex())).size();
            if (bytes > bytesMax) {
                break;
            }
            from--;
        }
        return from;
    }

    /** Replaces the whole log with a snapshot received from a leader. */
    public void reset(Snapshot received) {
        snapshot = received;
        base = received.last();
        entries.clear();
    }

    @Override
    public long firstIndex() {
        return base.index() + 1;
    }

    @Override
    public long lastIndex() {
        return base.index() + entries.size();
    }

    @Override
    public long termAt(long index) {
        if (index == base.index()) {
            return base.term();
        }
        return index < base.index() || index > lastIndex()
                ? 0
                : entries.get((int) (index - firstIndex())).term();
    }

    @Override
    public List<Entry> entries(long from, long to, long maxBytes) {
        return limit(entries.subList((int) (from - firstIndex()), (int) (to - firstIndex())), maxBytes);
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    private EntryId last() {
        return new EntryId(termAt(lastIndex()), lastIndex());
    }

    /** Returns a copy of the longest prefix that fits in {@code maxBytes}, but at least one entry if there is any. */
    static List<Entry> limit(List<Entry> entries, long maxBytes) {
        long bytes = 0;
        int count = 0;
        for (Entry entry : entries) {
            bytes += entry.size();
            if (count > 0 && bytes > maxBytes) {
                break;
            }
            count++;
        }
        return List.copyOf(entries.subList(0, count));
    }
}
