package dev.ariadne.raft.node;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.core.ReadState;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads that have a read index and wait for it to be applied. */
final class PendingReads {
    /** The read ID of a roll call, for which no reader is waiting. */
    static final long NO_READ = -1;

    /**
     * Distinguishes this run of the node from its runs before a restart. Responses to read requests from those runs may
     * still be in flight.
     */
    private final long life;

    /** The read IDs by read index. */
    private final TreeMap<Long, List<Long>> byIndex = new TreeMap<>();

    PendingReads(long life) {
        this.life = life;
    }

    /** Returns a second set of reads, whose contexts differ from the contexts of this set. */
    PendingReads sibling() {
        return new PendingReads(~life);
    }

    /** Returns a context that identifies the read among all reads of all nodes. */
    Bytes context(long read) {
        return Bytes.wrap(new ByteWriter(2 * Long.BYTES).int64(life).int64(read).toByteArray());
    }

    /** Records a read index from the leader. A response to a request from before a restart is dropped, and the result is then false. */
    boolean answered(ReadState answer) {
        ByteReader in = new ByteReader(answer.context().toByteArray());
        try {
            long from = in.int64("life");
            long read = in.int64("read");
            if (from == life && read != NO_READ) {
                byIndex.computeIfAbsent(answer.index(), index -> new ArrayList<>())
                        .add(read);
            }
            return from == life;
        } catch (CodecException e) {
            throw new AssertionError("no context of ours: " + answer, e);
        }
    }

    /** Removes and returns the reads whose read index is at most {@code applied}. */
    List<Long> take(long applied) {
        List<Long> ready = new ArrayList<>();
        while (!byIndex.isEmpty() && byIndex.firstKey() <= applied) {
            ready.addAll(byIndex.pollFirstEntry().getValue());
        }
        return ready;
    }

    /** Drops the reads whose IDs match. */
    void dropIf(Predicate<Long> isObsolete) {
        byIndex.values().forEach(reads -> reads.removeIf(isObsolete));
        byIndex.values().removeIf(List::isEmpty);
    }

    /** Drops the reads that wait for an entry after the given index. */
    void dropAfter(long index) {
        byIndex.tailMap(index, false).clear();
    }
}
