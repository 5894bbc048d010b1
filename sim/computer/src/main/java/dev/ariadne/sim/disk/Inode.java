package dev.ariadne.sim.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One file as a Linux kernel holds it: pages in the page cache, blocks on the device, and the metadata that links the two.
 *
 * <p>A page gets its block only when it is first written back (delayed allocation), and recovery finds that block only after the next
 * journal commit. A page that already has a block is overwritten in place, without the journal.
 */
final class Inode {
    static final int PAGE = 4096;

    private static final byte[] ZEROS = {};
    private static final byte[] ZERO_PAGE = new byte[PAGE];

    /** The three versions of a page. The arrays are never modified. An array may be short, and the rest of the page is then zero. */
    private static final class Page {
        byte[] cached = ZEROS;

        /** The contents of the page's block; null if the page has no block. */
        byte @Nullable [] stored;

        /** The contents of the block that the committed metadata points to; null for a hole. */
        byte @Nullable [] recovered;

        Page copy() {
            Page copy = new Page();
            copy.cached = cached;
            copy.stored = stored;
            copy.recovered = recovered;
            return copy;
        }
    }

    final long id;

    private final TreeMap<Long, Page> pages = new TreeMap<>();
    private final TreeSet<Long> dirty = new TreeSet<>();

    private FileImage base = FileImage.EMPTY;

    /** The durable pages that are still only in {@link #base}. A page moves to {@link #pages} before its first change. */
    private final BitSet inBase = new BitSet(0);

    /** The pages that the device is writing, with the contents that were submitted. */
    private final TreeMap<Long, byte[]> inFlight = new TreeMap<>();

    /** The pages that gained or lost their block since the last commit. */
    private final TreeSet<Long> remapped = new TreeSet<>();

    /** The length that programs see. */
    private long size;

    /** The length that the next journal commit will record. */
    private long diskSize;

    private long committedSize;

    /** The length of the file when the pages in flight were submitted. */
    private long submittedSize;

    /** The time at which the device finishes the pages in flight. */
    long writtenAt;

    /** The time at which the flusher writes the dirty pages; 0 if the file is clean. */
    long flushAt;

    /** The clock tick of the modification time. */
    long modifiedTick = -1;

    /** Whether a truncation has asked for write-back at the next close. */
    boolean flushesOnClose;

    /** The pages that must reach the device before the next commit. */
    final TreeSet<Long> orderedPages = new TreeSet<>();

    Inode(long id) {
        this.id = id;
    }

    Inode copy() {
        Inode copy = new Inode(id);
        pages.forEach((index, page) -> copy.pages.put(index, page.copy()));
        copy.attach(base, inBase);
        copy.dirty.addAll(dirty);
        copy.inFlight.putAll(inFlight);
        copy.remapped.addAll(remapped);
        copy.orderedPages.addAll(orderedPages);
        copy.size = size;
        copy.diskSize = diskSize;
        copy.committedSize = committedSize;
        copy.submittedSize = submittedSize;
        copy.writtenAt = writtenAt;
        copy.flushAt = flushAt;
        copy.modifiedTick = modifiedTick;
        copy.flushesOnClose = flushesOnClose;
        return copy;
    }

    long size() {
        return size;
    }

    long diskSize() {
        return diskSize;
    }

    boolean isDirty() {
        return !dirty.isEmpty();
    }

    boolean isLastPageDirty() {
        return dirty.contains((size - 1) / PAGE);
    }

    long bytesInFlight() {
        return (long) inFlight.size() * PAGE;
    }

    boolean hasBlock(long index) {
        Page page = pages.get(index);
        return page == null ? isInBase(index) : page.stored != null;
    }

    /** Returns whether a page has a block, or is being written to a new one. */
    boolean isAllocated(long index) {
        return hasBlock(index) || inFlight.containsKey(index);
    }

    /** Returns whether a dirty page still waits for its block. */
    boolean hasDelayedBlocks() {
        return dirty.stream().anyMatch(index -> !isAllocated(index));
    }

    // Pages from an image.

    /** Gives a file that has only holes the given pages of an image, as if they had been written and synced. */
    void attach(FileImage image, BitSet indexes) {
        base = image;
        inBase.or(indexes);
    }

    private boolean isInBase(long index) {
        return index < inBase.length() && inBase.get((int) index);
    }

    private void loadFromBase(long index) {
        if (isInBase(index)) {
            inBase.clear((int) index);
            Page page = new Page();
            page.cached = trimmed(base.page((int) index), PAGE);
            page.stored = page.cached;
            page.recovered = page.cached;
            pages.put(index, page);
        }
    }

    // The page cache.

    void write(long offset, byte[] bytes) {
        for (int done = 0; done < bytes.length; ) {
            long index = (offset + done) / PAGE;
            int from = (int) ((offset + done) % PAGE);
            int count = Math.min(bytes.length - done, PAGE - from);
            loadFromBase(index);
            Page page = pages.computeIfAbsent(index, any -> new Page());
            byte[] next = bytes;
            if (count != PAGE || bytes.length != PAGE) {
                next = Arrays.copyOf(page.cached, Math.max(page.cached.length, from + count));
                System.arraycopy(bytes, done, next, from, count);
            }
            page.cached = trimmed(next, next.length);
            dirty.add(index);
            done += count;
        }
        size = Math.max(size, offset + bytes.length);
    }

    /** Returns whether the device is writing a page between two file offsets. */
    boolean isInFlight(long from, long to) {
        return !inFlight.subMap(from / PAGE, (to + PAGE - 1) / PAGE).isEmpty();
    }

    /**
     * Updates the pages in flight to their latest contents, because the kernel lets programs modify a page while the
     * device is reading it from memory.
     */
    void refreshInFlight() {
        inFlight.replaceAll((index, submitted) -> page(index).cached);
    }

    /** Sets the length, frees the blocks beyond it, and zeroes the rest of the last page in the cache. No page may be in flight. */
    void truncate(long newSize) {
        for (long index = newSize / PAGE; index < inBase.length(); index++) {
            loadFromBase(index);
        }
        long limit = (newSize + PAGE - 1) / PAGE;
        dirty.tailSet(limit).clear();
        pages.tailMap(limit).forEach((index, page) -> {
            page.cached = ZEROS;
            page.stored = null;
            remapped.add(index);
        });
        long kept = Math.min(size, newSize);
        Page last = kept % PAGE == 0 ? null : pages.get(kept / PAGE);
        if (last != null) {
            last.cached = trimmed(last.cached, (int) (kept % PAGE));
            if (last.stored != null) {
                dirty.add(kept / PAGE);
            }
        }
        size = newSize;
    }

    /** Cuts the array to at most {@code limit} bytes and removes its trailing zeros, so that preallocated files need little memory. */
    private static byte[] trimmed(byte[] bytes, int limit) {
        int length = Math.min(limit, bytes.length);
        if (Arrays.equals(bytes, 0, length, ZERO_PAGE, 0, length)) {
            return ZEROS;
        }
        while (bytes[length - 1] == 0) {
            length--;
        }
        return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    }

    // Write-back.

    /**
     * Submits dirty pages to the device, except the pages that the device is still writing.
     *
     * @return the file offset at which the submitted data ends, or 0 if no page was submitted
     */
    long submit(LongPredicate wanted) {
        long end = 0;
        for (var indexes = dirty.iterator(); indexes.hasNext(); ) {
            long index = indexes.next();
            if (wanted.test(index) && !inFlight.containsKey(index)) {
                indexes.remove();
                inFlight.put(index, page(index).cached);
                submittedSize = size;
                end = Math.min(size, (index + 1) * PAGE);
            }
        }
        flushAt = dirty.isEmpty() ? 0 : flushAt;
        return end;
    }

    /**
     * Returns the pages in flight, grouped into device requests. A request is a run of consecutive pages that either all have a
     * block or all lack one.
     */
    List<List<Long>> requests() {
        List<List<Long>> requests = new ArrayList<>();
        for (long index : inFlight.keySet()) {
            if (!inFlight.containsKey(index - 1) || hasBlock(index - 1) != hasBlock(index)) {
                requests.add(new ArrayList<>());
            }
            requests.get(requests.size() - 1).add(index);
        }
        return requests;
    }

    /** Completes a request. Returns whether that changed metadata that the journal must commit. */
    boolean complete(List<Long> request) {
        long end = Math.min(submittedSize, (request.get(request.size() - 1) + 1) * PAGE);
        boolean changesMetadata = end > diskSize || !hasBlock(request.get(0));
        diskSize = Math.max(diskSize, end);
        for (long index : request) {
            Page page = page(index);
            if (page.stored == null) {
                remapped.add(index);
            }
            page.stored = inFlight.remove(index);
            if (!remapped.contains(index)) {
                page.recovered = page.stored;
            }
        }
        return changesMetadata;
    }

    /** Fails a request. Its pages stay clean, so the kernel does not write them again. */
    void fail(List<Long> request) {
        request.forEach(inFlight::remove);
    }

    // The journal.

    void setDiskSize(long newSize) {
        diskSize = newSize;
    }

    void commit() {
        for (long index : remapped) {
            Page page = page(index);
            page.recovered = page.stored;
            if (index * PAGE >= size) {
                pages.remove(index);
            }
        }
        remapped.clear();
        committedSize = diskSize;
    }

    /**
     * Reduces the file to what recovery finds after a power loss.
     *
     * @param survival decides which contents survive in the blocks that the device was overwriting, and counts the
     *     losses
     */
    void losePower(Survival survival) {
        if (!inFlight.isEmpty()) {
            survival.next();
        }
        inFlight.forEach((index, submitted) -> {
            Page page = page(index);
            if (page.stored != null && !remapped.contains(index)) {
                byte[] block = Arrays.copyOf(page.stored, PAGE);
                int written = survival.sectorsWritten(PAGE / SimFile.SECTOR) * SimFile.SECTOR;
                System.arraycopy(Arrays.copyOf(submitted, PAGE), 0, block, 0, written);
                page.recovered = block;
            }
        });
        survival.lose(size == committedSize ? 0 : 1);
        pages.entrySet().removeIf(entry -> !recover(entry.getKey(), entry.getValue(), survival));
        dirty.clear();
        inFlight.clear();
        remapped.clear();
        orderedPages.clear();
        flushAt = 0;
        writtenAt = 0;
        size = committedSize;
        diskSize = committedSize;
        modifiedTick = -1;
        flushesOnClose = false;
    }

    /** Resets a page to its recovered contents. Returns false if the page becomes a hole. */
    private boolean recover(long index, Page page, Survival survival) {
        int length = (int) Math.max(0, Math.min(PAGE, committedSize - index * PAGE));
        byte[] found = page.recovered == null || length == 0 ? null : trimmed(page.recovered, length);
        byte[] contents = found == null ? ZEROS : found;
        survival.lose(Arrays.equals(contents, page.cached) ? 0 : 1);
        page.cached = contents;
        page.stored = found;
        page.recovered = found;
        return found != null;
    }

    /** Returns the contents of the file in the page cache. */
    SparseBytes contents() {
        SparseBytes contents = SparseBytes.backedBy(base, inBase);
        pages.forEach((index, page) -> contents.setPage(index, page.cached));
        return contents;
    }

    /** Returns a page that has been written, without its trailing zeros. The caller must not modify the array. */
    byte[] cached(long index) {
        return page(index).cached;
    }

    private Page page(long index) {
        return Objects.requireNonNull(pages.get(index));
    }
}
