package dev.ariadne.kvstore.machine;

import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Estimates the heap bytes that stored data occupies. The estimates are the same on every replica and JVM. */
@Internal
public final class Footprint {
    /** The tree node, the revision, and the object headers of one pair. */
    private static final int PAIR_BYTES = 160;

    private static final int ARRAY_HEADER_BYTES = 16;

    /** G1's region size in small heaps. An array of more than half a region occupies whole regions. */
    private static final long REGION_BYTES = 1 << 20;

    /** Results up to this size are not counted, because the limit on sessions bounds their total size. */
    private static final int SMALL_RESULT_BYTES = 256;

    private Footprint() {}

    /** Returns the size of a pair, or zero if the value is null. */
    public static long ofPair(Bytes key, @Nullable Bytes value) {
        return value == null ? 0 : PAIR_BYTES + key.length() + ofValue(value);
    }

    /** Returns the size that a session retains after a failed compare-and-set has found the given value. */
    public static long ofMismatch(@Nullable Bytes actual) {
        return actual == null || actual.length() <= SMALL_RESULT_BYTES ? 0 : ofValue(actual);
    }

    static long ofSession(Sessions.@Nullable Session session) {
        return session != null && session.result() instanceof Result.NotSwapped not ? ofMismatch(not.actual()) : 0;
    }

    private static long ofValue(Bytes value) {
        long array = (long) value.length() + ARRAY_HEADER_BYTES;
        return array <= REGION_BYTES / 2 ? value.length() : (array + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES;
    }
}
