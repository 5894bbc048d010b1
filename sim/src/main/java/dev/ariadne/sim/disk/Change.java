package dev.ariadne.sim.disk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Something done to a file or to names, stamped with when, and with what the first sync after it said. */
abstract class Change {
    private static final long NEVER = Long.MAX_VALUE;

    final long start;
    final long end;

    /** When the first sync after this change decided its fate: the end of one that held, the start of one that failed. */
    private long decidedAt = NEVER;

    /** Whether that sync failed. */
    private boolean doomed;

    Change(long start, long end) {
        this.start = start;
        this.end = end;
    }

    final boolean isUndecided() {
        return decidedAt == NEVER;
    }

    /** When it was decided; far in the future if it was not. */
    final long decidedAt() {
        return decidedAt;
    }

    final boolean isDoomed() {
        return doomed;
    }

    final boolean isDurableAt(long time) {
        return !doomed && decidedAt <= time;
    }

    /** Meets its first sync; later ones make no difference. */
    final void decide(long at, boolean held) {
        if (isUndecided()) {
            decidedAt = at;
            doomed = !held;
        }
    }

    /** Is written back without a sync, if it was done by then and met none. */
    final void writeBack(DiskRules rules, long now) {
        if (isUndecided() && rules.writtenBackAt(end) <= now) {
            decidedAt = rules.writtenBackAt(end);
        }
    }

    /** A crash at the given time undoes a decision that lies after it. */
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

    /** New contents of a range, or a new length, or both. */
    static final class OfFile extends Change {
        final long offset;
        final long length;

        /** The new contents; null stands for zeros. */
        final byte @Nullable [] bytes;

        final long sizeBefore;
        final long sizeAfter;

        /** Whether it says something about the length. A write that ends at the end of the file does, even without moving it. */
        final boolean setsSize;

        /** Whether it holds stores to a mapping, which are in the page cache before the disk learns of them. */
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

        /** The part from {@code from} to {@code to}, without a word on the length. */
        OfFile piece(long from, long to) {
            byte[] part = bytes == null ? null : Arrays.copyOfRange(bytes, (int) (from - offset), (int) (to - offset));
            return sameFate(new OfFile(start, end, from, to - from, part, sizeAfter, sizeAfter, false));
        }

        /** What it says about the length, alone. */
        OfFile sizePiece() {
            return sameFate(new OfFile(start, end, offset, 0, null, sizeBefore, sizeAfter, true));
        }

        boolean covers(long position) {
            return position >= offset && position < offset + length;
        }

        long firstSector() {
            return offset / SimFile.SECTOR;
        }

        /** The sector after the last one touched. */
        long sectorLimit() {
            return length == 0 ? firstSector() : (offset + length - 1) / SimFile.SECTOR + 1;
        }
    }

    /** A name given, moved or taken away, within a directory or between two. */
    static final class OfNames extends Change {
        /** Where a name goes, and which, if any. */
        final @Nullable Folder from;

        final @Nullable String removed;

        /** Where a name comes, and which, if any, and what it stands for. */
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

        /** Whether a sync of a directory or a file has to make it durable. */
        boolean concerns(Node synced) {
            return from == synced || to == synced || node == synced;
        }
    }
}
