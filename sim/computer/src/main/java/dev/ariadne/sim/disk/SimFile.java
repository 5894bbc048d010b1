package dev.ariadne.sim.disk;

import static com.google.common.base.Verify.verify;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a file. They consist of the durable data ({@link #certain}), which survives any crash, and an ordered
 * list of later changes. Programs see the <em>visible</em> data, which is the durable data with all changes applied.
 */
final class SimFile extends Node {
    static final int SECTOR = 512;
    private static final int PAGE = 4096;

    /** The data that running code sees: {@link #size} bytes, followed by zeros. */
    private SparseBytes visible = new SparseBytes();

    private long size;

    /**
     * The data that survives any crash. Bytes from {@link #certainSize} on are undefined until the file's durable
     * length has grown to include them.
     */
    private SparseBytes certain = new SparseBytes();

    private long certainSize;

    /** The changes that a crash could still undo, in order of time. The changes that a sync has covered come first. */
    private List<Change.OfFile> changes = new ArrayList<>();

    /** A sync has covered all changes before this index. */
    private int decided;

    /** The number of changes at the end of {@link #changes} that {@link #takeNewChanges} has not returned yet. */
    private int newChanges;

    /** The file's corrupted bytes. */
    private DamageLedger ledger = new DamageLedger();

    /** The offset of the first byte that the last sync made durable. */
    private long tail;

    /** The time at which the last sync made its changes durable. */
    private long tailDecidedAt;

    /** The memory of the file's mappings; null if it has none. */
    @Nullable
    SharedMemory memory;

    private @Nullable Hashed hashed;

    /** Contents whose hash is known. Comparing them is much cheaper than hashing, because a copy shares its unchanged chunks. */
    private record Hashed(SparseBytes contents, long size, long hash) {}

    SimFile(long id) {
        super(id);
    }

    @Override
    SimFile copy() {
        SimFile copy = sameStamps(new SimFile(id));
        copy.visible = visible.copy();
        copy.size = size;
        copy.certain = certain.copy();
        copy.certainSize = certainSize;
        changes.forEach(change -> copy.changes.add(change.copy()));
        copy.decided = decided;
        copy.ledger = ledger.copy();
        copy.tail = tail;
        copy.tailDecidedAt = tailDecidedAt;
        copy.showDamage(Long.MAX_VALUE);
        return copy;
    }

    /**
     * Returns the data that would survive any crash at the given time, without corruption. If that data equals the
     * current durable data, the method returns this object. Only {@link #readCertain} is meaningful on the result.
     */
    SimFile settledAt(long time) {
        boolean settles = !changes.isEmpty()
                && (changes.get(0).isDurableAt(time) || changes.get(0).isDoomed());
        if (!settles && !isDamaged()) {
            return this;
        }
        SimFile copy = new SimFile(id);
        copy.certain = certain.copy();
        copy.certainSize = certainSize;
        copy.changes.addAll(changes);
        copy.decided = decided;
        copy.ledger = ledger.copy();
        copy.settle(time);
        copy.ledger.restore(copy.certain);
        return copy;
    }

    /** Reads the given number of bytes that survive any crash, starting at a position below {@link #certainSize}. */
    void readCertain(long position, ByteBuffer into, int count) {
        certain.read(position, into, count);
    }

    /** Returns whether a change may still be lost. */
    boolean isUnsettled() {
        return !changes.isEmpty();
    }

    /** Returns whether a sync has covered a change that has not yet been merged into {@link #certain}. */
    boolean isDecided() {
        return decided > 0;
    }

    long size() {
        return size;
    }

    long certainSize() {
        return certainSize;
    }

    SparseBytes visible() {
        return visible;
    }

    /** Returns the hash of the visible data. */
    long hash() {
        if (hashed != null && hashed.size == size && hashed.contents.hasSameChunksAs(visible)) {
            return hashed.hash;
        }
        long hash = visible.hash(size);
        hashed = size > PAGE ? new Hashed(visible.copy(), size, hash) : null;
        return hash;
    }

    void write(long start, long end, long offset, byte[] bytes) {
        long limit = Math.addExact(offset, bytes.length);
        long sizeAfter = Math.max(size, limit);
        // Preallocation writes the same block of bytes many times, so those changes share one array.
        byte[] previous = changes.isEmpty() ? null : changes.get(changes.size() - 1).bytes;
        byte[] kept = previous != null && Arrays.equals(previous, bytes) ? previous : bytes;
        add(new Change.OfFile(start, end, offset, bytes.length, kept, size, sizeAfter, limit == sizeAfter));
    }

    void truncate(long start, long end, long newSize) {
        add(new Change.OfFile(start, end, newSize, Math.max(0, size - newSize), null, size, newSize, true));
    }

    /** Gives a file that has only holes the given pages of an image, as if they had been written and synced. */
    void attach(FileImage image, BitSet pages) {
        certain = SparseBytes.backedBy(image, pages);
        visible = certain.copy();
    }

    private void add(Change.OfFile change) {
        changes.add(change);
        newChanges++;
        apply(change, change.offset, change.offset + change.length, visible);
        size = change.sizeAfter;
        if (!change.isStore) {
            refresh(change.offset, change.offset + change.length);
        }
    }

    /** Returns the changes that were added since the last call. The list is valid until the file changes again. */
    List<Change.OfFile> takeNewChanges() {
        List<Change.OfFile> added = changes.subList(changes.size() - newChanges, changes.size());
        newChanges = 0;
        return added;
    }

    private void refresh(long from, long to) {
        if (memory != null) {
            memory.refresh(from, to);
        }
    }

    /**
     * Collects the data that the program has written to memory-mapped pages in the given range, and records it as file
     * changes made at the given time. Returns whether there was any such data.
     */
    boolean collect(long from, long to, long time) {
        int before = changes.size();
        if (memory != null && from < size) {
            memory.collect(from & -PAGE, Math.min(size, (Math.min(size, to) + PAGE - 1) & -PAGE), (position, page) -> {
                byte[] bytes = new byte[page.remaining()];
                page.get(bytes);
                store(time, position, bytes);
            });
        }
        return changes.size() > before;
    }

    private void store(long time, long position, byte[] bytes) {
        Change.OfFile change = new Change.OfFile(time, time, position, bytes.length, bytes, size, size, false);
        change.isStore = true;
        add(change);
    }

    /** Returns the disk space that the file uses. Holes in the first GiB of the file count as used space, and later holes do not. */
    long allocated() {
        return Math.min(size, SparseBytes.NEAR_BYTES) + visible.farBytes();
    }

    /**
     * Returns the start time of the last unsynced change of length, or {@link Long#MIN_VALUE} if there has been no such
     * change.
     */
    long resizedAt() {
        for (int i = changes.size() - 1; i >= decided; i--) {
            Change.OfFile change = changes.get(i);
            if (change.sizeAfter != change.sizeBefore) {
                return change.start;
            }
        }
        return Long.MIN_VALUE;
    }

    /** Records the result of a sync in all changes that no sync has covered yet. Returns whether there were any. */
    boolean sync(long at, boolean held) {
        boolean any = decided < changes.size();
        for (; decided < changes.size(); decided++) {
            changes.get(decided).decide(at, held);
        }
        return any;
    }

    /** Writes back the changes that are due. */
    void writeBack(DiskRules rules, long now) {
        while (decided < changes.size() && rules.writtenBackAt(changes.get(decided).end) <= now) {
            changes.get(decided++).writeBack(rules, now);
        }
    }

    /**
     * Merges the changes that are durable at the given time into {@link #certain}. The caller guarantees that no crash
     * can happen earlier.
     */
    void settle(long time) {
        int durable = 0;
        while (durable < changes.size() && changes.get(durable).isDurableAt(time)) {
            Change.OfFile change = changes.get(durable++);
            makeCertain(change, change.offset, change.offset + change.length);
            noteTail(change);
            certainSize = change.setsSize ? change.sizeAfter : certainSize;
        }
        changes.subList(0, durable).clear();
        decided -= durable;
        if (!changes.isEmpty() && changes.get(0).isDoomed()) {
            settleAroundDoomed(time);
        }
    }

    /**
     * Does the work of {@link #settle} after a sync has failed. Each sector that the failure affected becomes durable
     * only when a later write replaces it.
     */
    private void settleAroundDoomed(long time) {
        int limit = changes.size();
        while (limit > 0 && !changes.get(limit - 1).isDurableAt(time)) {
            limit--;
        }
        if (limit == 0) {
            return;
        }
        SectorIndex sectors = new SectorIndex(changes, certain);
        int[] lastDurable = new int[sectors.size()];
        int lastSize = -1;
        Arrays.fill(lastDurable, -1);
        for (int i = 0; i < limit; i++) {
            Change.OfFile change = changes.get(i);
            if (change.isDurableAt(time)) {
                Arrays.fill(lastDurable, sectors.first(change), sectors.limit(change), i);
                lastSize = change.setsSize ? i : lastSize;
            }
        }
        List<Change.OfFile> rest = new ArrayList<>();
        for (int i = 0; i < limit; i++) {
            Change.OfFile change = changes.get(i);
            lowerTail(change);
            for (int sector = sectors.first(change); sector < sectors.limit(change); sector++) {
                long from = Math.max(change.offset, sectors.start(sector));
                long to = Math.min(change.offset + change.length, sectors.start(sector) + SECTOR);
                if (i <= lastDurable[sector]) {
                    makeCertain(change, from, to);
                } else {
                    rest.add(change.piece(from, to));
                }
            }
            if (change.setsSize && i <= lastSize) {
                certainSize = change.sizeAfter;
            } else if (change.setsSize) {
                rest.add(change.sizePiece());
            }
        }
        decided += rest.size() - limit;
        rest.addAll(changes.subList(limit, changes.size()));
        changes = rest;
    }

    /** Undoes the changes that had not finished at the time of a crash. The remaining changes are the page cache. */
    void undoAfter(long time) {
        int done = changes.size();
        while (done > 0 && changes.get(done - 1).end > time) {
            done--;
        }
        Change.OfFile underWay = done < changes.size() ? partDoneBy(time, changes.get(done)) : null;
        List<Change.OfFile> undone = List.copyOf(changes.subList(done, changes.size()));
        changes.subList(done, changes.size()).clear();
        if (underWay != null) {
            changes.add(underWay);
            newChanges++;
        }
        changes.forEach(change -> change.undecideAfter(time));
        decided = 0;
        while (decided < changes.size() && !changes.get(decided).isUndecided()) {
            decided++;
        }
        visible = certain.copy();
        size = certainSize;
        for (Change.OfFile change : changes) {
            apply(change, change.offset, change.offset + change.length, visible);
            size = change.setsSize ? change.sizeAfter : size;
        }
        visible.cut(size);
        memory = null;
        for (Change.OfFile change : undone) { // a store has happened even if the call that collected it has not
            if (change.isStore && change.bytes != null && change.offset < size) {
                store(time, change.offset, Arrays.copyOf(change.bytes, (int)
                        Math.min(change.length, size - change.offset)));
            }
        }
    }

    /** A write is copied into the page cache page by page, and a killed process stops between two pages. */
    private static Change.@Nullable OfFile partDoneBy(long time, Change.OfFile change) {
        byte[] bytes = change.bytes;
        if (bytes == null || change.start >= time) {
            return null;
        }
        double share = (double) (time - change.start) / (change.end - change.start);
        long limit = (change.offset + (int) (share * change.length)) / PAGE * PAGE;
        if (limit <= change.offset) {
            return null;
        }
        long sizeAfter = Math.max(change.sizeBefore, limit);
        int length = (int) (limit - change.offset);
        return new Change.OfFile(
                change.start,
                time,
                change.offset,
                length,
                Arrays.copyOf(bytes, length),
                change.sizeBefore,
                sizeAfter,
                limit == sizeAfter);
    }

    /** Applies a power loss: chooses the changes that survive, and makes them durable. Call {@link #undoAfter} first. */
    void losePower(long time, Survival survival) {
        SectorIndex sectors = new SectorIndex(changes, certain);
        int[] count = new int[sectors.size()];
        int[] kept = new int[count.length];
        int sizes = 0;
        int keptSizes = 0;
        for (Change.OfFile change : changes) {
            boolean durable = change.isDurableAt(time);
            for (int sector = sectors.first(change); sector < sectors.limit(change); sector++) {
                count[sector]++;
                kept[sector] = durable ? count[sector] : kept[sector];
            }
            if (change.setsSize) {
                sizes++;
                keptSizes = durable ? sizes : keptSizes;
            }
        }
        survival.next();
        for (int sector = 0; sector < count.length; sector++) {
            kept[sector] = survival.prefix(kept[sector], count[sector]);
        }
        keptSizes = survival.prefix(keptSizes, sizes);
        for (Change.OfFile change : changes) {
            lowerTail(change);
            for (int sector = sectors.first(change); sector < sectors.limit(change); sector++) {
                if (kept[sector]-- > 0) {
                    long from = Math.max(change.offset, sectors.start(sector));
                    long to = Math.min(change.offset + change.length, sectors.start(sector) + SECTOR);
                    makeCertain(change, from, to);
                }
            }
            if (change.setsSize && keptSizes-- > 0) {
                certainSize = change.sizeAfter;
            }
        }
        changes.clear();
        decided = 0;
        certain.cut(certainSize);
        ledger.cut(certainSize);
        visible = certain.copy();
        size = certainSize;
    }

    /** Applies a power loss by installing the contents that a {@link LinuxFileSystem} has recovered. Call {@link #undoAfter} first. */
    void recover(SparseBytes contents, long length) {
        changes.forEach(this::lowerTail);
        changes.clear();
        decided = 0;
        ledger.carryOver(certain, contents, length);
        certain = contents;
        certainSize = length;
        visible = certain.copy();
        size = length;
    }

    /** Drops all data, including the changes. */
    void discard() {
        newChanges = 0;
        hashed = null;
        memory = null;
        recover(new SparseBytes(), 0);
    }

    private void makeCertain(Change.OfFile change, long from, long to) {
        apply(change, from, to, certain);
        ledger.overwritten(from, to);
        if (change.bytes != null) {
            forEachFullPage(from, to, index -> certain.sharePage(index, visible));
        }
    }

    /** Replaces this file's copies of the pages in a range with the equal pages of its inode. */
    void sharePages(long from, long to, Inode inode) {
        forEachFullPage(from, to, index -> {
            visible.sharePage(index, inode.cached(index));
            certain.sharePage(index, inode.cached(index));
        });
    }

    /** Omits a partial last page, which the next append would have to copy again. */
    private void forEachFullPage(long from, long to, LongConsumer action) {
        for (long index = from / PAGE; index * PAGE < to && (index + 1) * PAGE <= size; index++) {
            action.accept(index);
        }
    }

    // Corruption.

    /** Tracks the lowest offset among the changes that the last sync made durable. */
    private void noteTail(Change.OfFile change) {
        boolean isNewSync = change.decidedAt() > tailDecidedAt;
        tail = isNewSync && change.bytes != null ? change.offset : Math.min(tail, change.offset);
        tailDecidedAt = change.decidedAt();
    }

    /** Like {@link #noteTail}, for a change that became durable without a sync of its own. */
    private void lowerTail(Change.OfFile change) {
        tail = Math.min(tail, change.offset);
    }

    /** Returns the offset of the first byte that the last sync made durable. */
    long tail() {
        return tail;
    }

    /** Returns whether a sector is durable, and no change up to the given time will replace it. */
    boolean isAtRest(long sector, long time) {
        for (Change.OfFile change : changes) {
            if (change.start <= time && change.firstSector() <= sector && sector < change.sectorLimit()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the durable byte on the medium, which may be corrupted. */
    byte certain(long position) {
        return certain.at(position);
    }

    /** Corrupts a byte on the medium, and remembers its original value. */
    void damage(long time, long position, byte becomes) {
        ledger.damaged(time, position, certain.at(position), becomes);
        certain.put(position, becomes);
    }

    boolean isDamaged() {
        return !ledger.isEmpty();
    }

    /**
     * Makes all corruption that occurred up to the given time visible to running code. Returns the time of the first
     * corruption that is still invisible.
     */
    long showDamage(long time) {
        return ledger.show(time, visible, size, changes, position -> refresh(position, position + 1));
    }

    /** Restores the corrupted bytes. The file must have no unsettled changes. */
    void repair() {
        ledger.restore(certain);
        ledger.restore(visible);
        ledger = new DamageLedger();
    }

    /** Adds the corrupted ranges to the list. */
    void damage(String name, List<Damage> all) {
        ledger.describe(name, all);
    }

    /** Returns the sectors below the limit that are eligible for corruption: every sector in the first GiB, and the later sectors that hold data. */
    long[] sectors(long limit) {
        return LongStream.concat(
                        LongStream.range(0, Math.min(limit, SparseBytes.NEAR_BYTES / SECTOR)),
                        certain.farSectors().filter(sector -> sector < limit))
                .toArray();
    }

    /** Applies the part of a change that lies between {@code from} and {@code to} to an image of the file. */
    private static void apply(Change.OfFile change, long from, long to, SparseBytes image) {
        if (from == to) {
            return;
        }
        verify(from >= change.offset && to <= change.offset + change.length, "range %s to %s not changed", from, to);
        if (change.bytes == null) {
            image.clear(from, to);
        } else if (from % PAGE == 0 && to - from == PAGE && change.bytes.length == PAGE) {
            image.setPage(from / PAGE, change.bytes); // the bytes of a change are never modified
        } else {
            image.write(from, to, change.bytes, (int) (from - change.offset));
        }
    }
}
