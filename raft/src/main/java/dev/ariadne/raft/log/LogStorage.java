package dev.ariadne.raft.log;

import java.util.List;

/** The core's read-only view of the durable part of the log. It must not change during a call into the core. */
public interface LogStorage {
    /** Returns the first index that has not been compacted, or {@link #lastIndex} + 1 if the log is empty. */
    long firstIndex();

    long lastIndex();

    /** Returns the term at an index from {@code firstIndex - 1} to {@code lastIndex}, or zero for any other index. */
    long termAt(long index);

    /** Returns the entries in {@code [from, to)} that fit in {@code maxBytes}, but at least one. */
    List<Entry> entries(long from, long to, long maxBytes);

    /**
     * Returns the latest snapshot. Before the first snapshot, the result has index zero and the initial configuration.
     */
    Snapshot snapshot();
}
