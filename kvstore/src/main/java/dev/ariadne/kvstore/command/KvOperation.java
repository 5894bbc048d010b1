package dev.ariadne.kvstore.command;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An operation on the store's data. Keys and values are byte strings. Every key has a revision, which is the index of
 * the log entry that last set it.
 */
public sealed interface KvOperation extends Operation {
    /** The maximum length of a key, in bytes. */
    int KEY_BYTES_MAX = 4 << 10;

    /** The maximum length of a value, in bytes. */
    int VALUE_BYTES_MAX = 1 << 20;

    /** The maximum number of pairs on a page. It also limits the number of changes in the result of a watch. */
    int PAGE_MAX = 1000;

    /** An operation that may modify one key. It must take effect at most once, even if it is retried. */
    sealed interface Update extends KvOperation {
        Bytes key();
    }

    /** An operation that does not modify the store. */
    sealed interface Read extends KvOperation, KvRequest.Body {
        /** Returns whether the read is guaranteed to see every update that took effect before the read started. */
        default boolean isLinearizable() {
            return true;
        }
    }

    /** Reads the current value of a key. */
    record Get(Bytes key) implements Read {
        public Get {
            checkKey(key);
        }
    }

    /**
     * Reads one page of the pairs whose keys start with a prefix, in ascending key order. A page is a consistent
     * snapshot. It may contain fewer than {@code limit} pairs if the values are large.
     *
     * @param after the last key of the previous page, or null for the first page
     * @param limit the maximum number of pairs, from 1 to {@link #PAGE_MAX}
     */
    record Range(Bytes prefix, @Nullable Bytes after, int limit) implements Read {
        public Range {
            checkKey(prefix);
            if (after != null) {
                checkKey(after);
            }
            checkLimit(limit);
        }
    }

    /**
     * Waits for changes to keys that start with a prefix, and returns them in the order in which they took effect,
     * without gaps. A node serves a watch from the state that it has applied. If a client starts its next watch after
     * the result's revision, it misses no change, even if it switches to another node.
     *
     * @param after only changes after this revision are returned
     * @param limit the maximum number of changes, from 1 to {@link #PAGE_MAX}
     * @param waitNanos how long to wait for the first change before returning an empty result
     */
    record Watch(Bytes prefix, long after, int limit, long waitNanos) implements Read {
        public Watch {
            checkKey(prefix);
            checkArgument(after >= 0, "revision %s is negative", after);
            checkLimit(limit);
            checkArgument(waitNanos >= 0, "a wait of %s ns", waitNanos);
        }

        /** Returns a copy of this watch that starts after the given revision. */
        public Watch from(long revision) {
            return new Watch(prefix, revision, limit, waitNanos);
        }

        @Override
        public boolean isLinearizable() {
            return false;
        }
    }

    /**
     * A read that the leader may serve under its lease, without contacting a quorum. It is linearizable as long as
     * clock drift stays within the configured bound. If the leader has no lease, it serves the read like any other.
     */
    record Leased(Read read) implements Read {
        public Leased {
            checkArgument(read instanceof Get || read instanceof Range, "%s cannot be read under a lease", read);
        }
    }

    /**
     * Reads the local state of the node that receives the request, which may be out of date. It does not involve the
     * leader and works even if there is none.
     */
    record Stale(Read read) implements Read {
        public Stale {
            checkArgument(
                    read instanceof Get || read instanceof Range,
                    "a stale read must wrap a Get or a Range, not %s",
                    read);
        }

        @Override
        public boolean isLinearizable() {
            return false;
        }
    }

    /** Sets the value of a key unconditionally. */
    record Put(Bytes key, Bytes value) implements Update {
        public Put {
            checkKey(key);
            checkValue(value);
        }
    }

    /** Deletes a key. Deleting an absent key has no effect. */
    record Delete(Bytes key) implements Update {
        public Delete {
            checkKey(key);
        }
    }

    /**
     * Sets the value of a key if its current value equals the expected one.
     *
     * @param expected the expected value, or null if the key must be absent
     */
    record CompareAndSet(Bytes key, @Nullable Bytes expected, Bytes value) implements Update {
        public CompareAndSet {
            checkKey(key);
            checkValue(value);
            if (expected != null) {
                checkValue(expected);
            }
        }
    }

    /**
     * Executes an update if the key has the given revision.
     *
     * @param revision the expected revision, or zero if the key must be absent
     * @param then a {@link Put} or a {@link Delete}
     */
    record IfRevision(long revision, Update then) implements Update {
        public IfRevision {
            checkArgument(revision >= 0, "revision %s is negative", revision);
            checkArgument(then instanceof Put || then instanceof Delete, "%s has a condition already", then);
        }

        @Override
        public Bytes key() {
            return then.key();
        }
    }

    /**
     * Executes an update if the key has one of several revisions, or none of them. It implements the conditional headers
     * of HTTP, and needs a cluster in {@link #FORMAT}.
     *
     * @param revisions may include zero for an absent key
     * @param then a {@link Put} or a {@link Delete}
     */
    @Internal
    record IfRevisionIn(List<Long> revisions, boolean isNegated, Update then) implements Update {
        /** The first format of the log that has this update. */
        public static final int FORMAT = 2;

        public IfRevisionIn {
            revisions = List.copyOf(revisions);
            checkArgument(then instanceof Put || then instanceof Delete, "%s has a condition already", then);
        }

        public boolean permits(long revision) {
            return revisions.contains(revision) != isNegated;
        }

        @Override
        public Bytes key() {
            return then.key();
        }
    }

    private static void checkLimit(int limit) {
        checkArgument(limit >= 1 && limit <= PAGE_MAX, "a limit of %s is not within 1 to %s", limit, PAGE_MAX);
    }

    private static void checkKey(Bytes key) {
        checkArgument(key.length() <= KEY_BYTES_MAX, "a key of %s bytes exceeds %s", key.length(), KEY_BYTES_MAX);
    }

    private static void checkValue(Bytes value) {
        checkArgument(
                value.length() <= VALUE_BYTES_MAX, "a value of %s bytes exceeds %s", value.length(), VALUE_BYTES_MAX);
    }
}
