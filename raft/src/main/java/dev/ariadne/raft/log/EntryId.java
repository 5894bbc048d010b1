package dev.ariadne.raft.log;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * Identifies a log entry. If two logs contain an entry with the same ID, they are identical up to that entry (the Log
 * Matching Property, §5.3).
 *
 * @param term the term in which a leader created the entry; zero only before the first entry
 * @param index the position in the log, starting at 1; zero only before the first entry
 */
public record EntryId(long term, long index) implements Comparable<EntryId> {
    /** The position before the first entry of every log. */
    public static final EntryId ZERO = new EntryId(0, 0);

    public EntryId {
        checkArgument(term >= 0 && index >= 0, "negative entry id %s/%s", term, index);
    }

    /** Orders entry IDs by how up-to-date a log that ends in them is (§5.4.1): by term, and then by index. */
    @Override
    public int compareTo(EntryId other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return term + "/" + index;
    }
}
