package dev.ariadne.raft.node;

/**
 * The durable state that a node has confirmed to another node by voting or by acknowledging entries. If its disk holds
 * less than this, the disk was rolled back: it was replaced with an old copy, or it lost its last records.
 *
 * <p>Terms never decrease, and an entry that was acknowledged in a term is never replaced in that term. Promises are
 * therefore ordered by term first, and a disk with a later term satisfies all promises of earlier terms.
 *
 * @param term the latest term in which the node voted or acknowledged an entry
 * @param index the last index that the node acknowledged in that term
 */
public record Promised(long term, long index) implements Comparable<Promised> {
    static final Promised NOTHING = new Promised(0, 0);

    Promised and(Promised other) {
        return compareTo(other) >= 0 ? this : other;
    }

    @Override
    public int compareTo(Promised other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }
}
