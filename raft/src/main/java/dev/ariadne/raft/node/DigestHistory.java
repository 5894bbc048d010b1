package dev.ariadne.raft.node;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Keeps the digests of a state machine at a few log indexes, which all nodes select in the same way.
 *
 * <p>For each number of trailing zero bits, the history keeps the latest index with that number. The indexes are therefore
 * dense near the applied index, and sparse further back. Idle nodes have their last index in common. Busy nodes usually
 * share an index whose age is a small multiple of the distance between them.
 */
@Internal
public final class DigestHistory {
    private static final int SIZE_MAX = Long.SIZE;

    private final long[] indexes = new long[SIZE_MAX];
    private final long[] digests = new long[SIZE_MAX];
    private long origin;

    /** Records the digest after the entry with the given index. */
    public void applied(long index, long digest) {
        int slot = Long.numberOfTrailingZeros(index) % SIZE_MAX;
        indexes[slot] = index;
        digests[slot] = digest;
    }

    /** Records the digest of a restored snapshot, and forgets the digests of the replaced state. */
    public void restored(long index, long digest) {
        Arrays.fill(indexes, 0);
        origin = index;
        applied(index, digest);
    }

    /** Returns the index of the last restored snapshot, or 0. The state machine has applied all later entries itself. */
    public long origin() {
        return origin;
    }

    /** Returns a copy of the digests by their indexes. */
    public NavigableMap<Long, Long> byIndex() {
        NavigableMap<Long, Long> copy = new TreeMap<>();
        for (int slot = 0; slot < SIZE_MAX; slot++) {
            if (indexes[slot] > 0) {
                copy.put(indexes[slot], digests[slot]);
            }
        }
        return copy;
    }
}
