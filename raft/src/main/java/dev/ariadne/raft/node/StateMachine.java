package dev.ariadne.raft.node;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.Snapshot;
import java.util.Iterator;

/**
 * The replicated state machine. It must be deterministic, and every node applies the same entries to it in the same
 * order. An exception from it stops the node, because its state is then unknown.
 */
public interface StateMachine {
    /** Applies the next committed entry. Entries without data are internal to Raft and must not change the state. */
    void apply(Entry entry);

    /**
     * Returns an immutable view of the state after the last applied entry. Another thread reads the view while this
     * state machine continues to apply entries. Equal states must produce equal bytes. A piece should not be much
     * larger than 64 KiB.
     */
    Iterable<Bytes> snapshot();

    /**
     * Replaces the whole state with a snapshot.
     *
     * @param lastIndex the index of the last entry that the snapshot includes
     * @param pieces the pieces that {@link #snapshot} returned
     */
    void restore(long lastIndex, Iterator<Bytes> pieces);

    /** Restores a snapshot. The node calls this method, which a state machine can override to read the metadata. */
    default void restore(Snapshot snapshot, Iterator<Bytes> pieces) {
        restore(snapshot.index(), pieces);
    }

    /**
     * Returns an estimate of the heap that the state occupies, or zero if the size of its snapshot is the best estimate.
     * The log may grow to this size between two snapshots; see {@link RaftNodeConfig#logGrowthBytesMax}.
     */
    default long heapBytes() {
        return 0;
    }

    /**
     * Called when a read requested with {@link RaftNode#read} may be served. Every entry that was known to be committed
     * at the time of the request has been applied.
     */
    default void readable(long read) {}
}
