package dev.ariadne.checker.search;

/**
 * A set of event numbers that can count its members before any event. It uses one bit per event in its range, and
 * avoids data-dependent branches, which would dominate the cost.
 */
final class RankedSet {
    /** The bit set is worth its memory if the range has at most this many events for each event in the set. */
    private static final int SPARSE = 256;

    private final int first;

    private final int last;

    /** One bit per event, starting at {@link #first}. */
    private final long[] marks;

    /** The number of marked events before each word of {@link #marks}. Filled by {@link #count}. */
    private final int[] ranks;

    /** Creates an empty set for the events from {@code first} to {@code last}. */
    RankedSet(int first, int last) {
        this.first = first;
        this.last = last;
        // One extra word holds the rank of the events that lie after the last event of the range.
        marks = new long[((last - first + 1) >> 6) + 1];
        ranks = new int[marks.length];
    }

    static boolean fit(int first, int last, int marked) {
        return (long) last - first < (long) SPARSE * marked;
    }

    void mark(int event) {
        int at = event - first;
        marks[at >> 6] |= 1L << at;
    }

    /** Computes the ranks and returns the number of marked events. No event may be marked afterwards. */
    int count() {
        int count = 0;
        for (int word = 0; word < marks.length; word++) {
            ranks[word] = count;
            count += Long.bitCount(marks[word]);
        }
        return count;
    }

    /** Returns the number of marked events before {@code event}, which may be beyond the range. */
    int before(int event) {
        int at = Math.min(event, last + 1) - first;
        return ranks[at >> 6] + Long.bitCount(marks[at >> 6] & ((1L << at) - 1));
    }
}
