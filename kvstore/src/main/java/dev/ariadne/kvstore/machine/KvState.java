package dev.ariadne.kvstore.machine;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.Iterator;
import org.pcollections.TreePMap;

/**
 * The complete, immutable state of a {@link KvMachine} after a log entry.
 *
 * @param applied the index of that entry, or zero before the first entry
 * @param digest a hash chain over all entries and their results. Replicas that have the same digest at an index also
 *     agree on all earlier entries.
 * @param map the keys and values
 * @param sessions the client sessions, which deduplicate retries
 */
public record KvState(long applied, long digest, TreePMap<Bytes, Stored> map, Sessions sessions) {
    /**
     * Decodes a snapshot from {@link KvMachine#snapshot}.
     *
     * @throws CodecException if the snapshot is corrupt
     */
    public static KvState read(Iterator<Bytes> pieces) throws CodecException {
        return KvSnapshot.read(pieces);
    }

    /** Returns the state before the first entry. */
    static KvState initial(int sessionsMax) {
        return new KvState(0, 0, TreePMap.empty(), Sessions.none(sessionsMax));
    }

    /** Encodes this state in the format that {@link #read} accepts. */
    public Iterator<Bytes> pieces() {
        return KvSnapshot.write(this);
    }

    /** Returns a copy of this state with a higher applied index. */
    public KvState movedTo(long index) {
        checkArgument(index >= applied, "index %s is before %s", index, applied);
        return new KvState(index, digest, map, sessions);
    }
}
