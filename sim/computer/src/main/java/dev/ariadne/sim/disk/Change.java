package dev.ariadne.sim.disk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A change to a file or to directory entries. The first sync after the change <em>decides</em> it: the sync either
 * makes the change durable or fails. A change is <em>settled</em> once it is durable and simulated time has passed that
 * point, so that no crash can undo it.
 */
abstract class Change {
    private static final long NEVER = Long.MAX_VALUE;

    final long start;
    final long end;

    /** The time of the decision: the end of a successful sync, or the start of a failed one. */
    private long decidedAt = NEVER;

    /** Whether the sync that decided this change failed. */
    private boolean doomed;

    Change(long start, long end) {
        this.start = start;
        this.end = end;
    }

    final boolean isUndecided() {
        return decidedAt == NEVER;
    }

    /** Returns the time at which a sync covered this change, or a time far in the future if no sync has. */
    final long decidedAt() {
        return decidedAt;
    }

    final boolean isDoomed() {
        return doomed;
    }

    final boolean isDurableAt(long time) {
        return !doomed && decidedAt <= time;
    }

    /** Records the first sync after this change. Later syncs have no effect on it. */
    final void decide(long at, boolean held) {
        if (isUndecided()) {
            decidedAt = at;
            doomed = !held;
        }
    }

    /** Makes the change durable without a sync, if no sync has covered it and its write-back is due at or before the given time. */
    final void writeBack(DiskRules rules, long now) {
        if (isUndecided() && rules.writtenBackAt(end) <= now) {
            decidedAt = rules.writtenBackAt(end);
        }
    }

    /** Forgets the sync that covered this change if that sync came after the given time, which is the time of a crash. */
    final void undecideAfter(long time) {
        if (decidedAt > time) {
            decidedAt = NEVER;
            doomed = false;
        }
    }

    final <C extends Change> C sameFate(C copy) {
        Change change = copy;
        change.decidedAt = decidedAt;
        change.doomed = doomed;
        return copy;
    }

    /** A change to a file: new contents for a range of bytes, a new length, or both. */
    static final class OfFile extends Change {
        final long offset;
        final long length;

        /** The new contents; null stands for zeros. */
        final byte @Nullable [] bytes;

        final long sizeBefore;
        final long sizeAfter;

        /**
         * Whether the change sets the file's length. A write that reaches the end of the file sets it, even if the
         * length stays the same.
         */
        final boolean setsSize;

        /**
         * Whether the change consists of writes to a memory mapping. Such writes are in the page cache before the
         * simulated disk notices them.
         */
        boolean isStore;

        OfFile(
                long start,
                long end,
                long offset,
                long length,
                byte @Nullable [] bytes,
                long sizeBefore,
                long sizeAfter,
                boolean setsSize) {
            super(start, end);
            this.offset = offset;
            this.length = length;
            this.bytes = bytes;
            this.sizeBefore = sizeBefore;
            this.sizeAfter = sizeAfter;
            this.setsSize = setsSize;
        }

        OfFile copy() {
            OfFile copy = sameFate(new OfFile(start, end, offset, length, bytes, sizeBefore, sizeAfter, setsSize));
            copy.isStore = isStore;
            return copy;
        }

        /** Returns the part from {@code from} to {@code to}, without the change of length. */
        OfFile piece(long from, long to) {
            byte[] part = bytes == null ? null : Arrays.copyOfRange(bytes, (int) (from - offset), (int) (to - offset));
            return sameFate(new OfFile(start, end, from, to - from, part, sizeAfter, sizeAfter, false));
        }

        /** Returns only the change of length. */
        OfFile sizePiece() {
            return sameFate(new OfFile(start, end, offset, 0, null, sizeBefore, sizeAfter, true));
        }

        boolean covers(long position) {
            return position >= offset && position < offset + length;
        }

        long firstSector() {
            return offset / SimFile.SECTOR;
        }

        /** Returns the number of the first sector after the sectors that this change affects. */
        long sectorLimit() {
            return length == 0 ? firstSector() : (offset + length - 1) / SimFile.SECTOR + 1;
        }
    }

    /** The creation, rename or removal of a directory entry, within one directory or between two. */
    static final class OfNames extends Change {
        /** The directory and name of the removed entry, if any. */
        final @Nullable Folder from;

        final @Nullable String removed;

        /** The directory, name and node of the added entry, if any. */
        final @Nullable Folder to;

        final @Nullable String added;
        final @Nullable Node node;

        OfNames(
                long start,
                long end,
                @Nullable Folder from,
                @Nullable String removed,
                @Nullable Folder to,
                @Nullable String added,
                @Nullable Node node) {
            super(start, end);
            this.from = from;
            this.removed = removed;
            this.to = to;
            this.added = added;
            this.node = node;
        }

        /** Returns whether a sync of the given directory or file must make this change durable. */
        boolean concerns(Node synced) {
            return from == synced || to == synced || node == synced;
        }
    }
}
