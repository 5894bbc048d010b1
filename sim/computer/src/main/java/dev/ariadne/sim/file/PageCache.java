package dev.ariadne.sim.file;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.SharedMemory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The memory that all mappings of one simulated file share. It is an unlinked, sparse, real file, because only the operating system can
 * show the same bytes at several addresses. All methods run outside the simulation.
 */
final class PageCache implements SharedMemory {
    private static final int PAGE = 4096;

    /**
     * A window is one of this cache's own mappings. Windows begin and end at multiples of this size, so that many small
     * mappings need few windows.
     */
    private static final long ALIGNMENT = 1 << 20;

    private static final long WINDOW_MAX = 1 << 30;

    /** A block of zeros whose length divides {@link #ALIGNMENT} evenly. */
    private static final byte[] ZEROS = new byte[16 * PAGE];

    final DiskFile file;
    final FileChannel channel;

    /** The number of mappings that the program has not unmapped. */
    int users;

    /** This cache's own mappings of the loaded ranges, by position. */
    private final TreeMap<Long, ByteBuffer> windows = new TreeMap<>();

    private final RangeSet<Long> loaded = TreeRangeSet.create();
    private final RangeSet<Long> writable = TreeRangeSet.create();
    private final ByteBuffer page = ByteBuffer.allocate(PAGE);

    PageCache(DiskFile file) throws IOException {
        this.file = file;
        channel = FileChannel.open(
                Files.createTempFile("ariadne-mapping", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        file.share(this);
    }

    /** Loads a range of the simulated file into the cache, so that the program can map that range. */
    void load(long from, long to, boolean isWritable) throws IOException {
        Range<Long> aligned = Range.closedOpen(from & -ALIGNMENT, (to + ALIGNMENT - 1) & -ALIGNMENT);
        for (Range<Long> missing :
                List.copyOf(loaded.complement().subRangeSet(aligned).asRanges())) {
            for (long start = missing.lowerEndpoint(); start < missing.upperEndpoint(); start += WINDOW_MAX) {
                long size = Math.min(WINDOW_MAX, missing.upperEndpoint() - start);
                windows.put(start, channel.map(MapMode.READ_WRITE, start, size));
            }
            loaded.add(missing);
            forEachPage(loaded, missing.lowerEndpoint(), missing.upperEndpoint(), true, (position, memory) -> {
                if (!file.isHole(position)) {
                    memory.put(expected(position, memory.remaining()));
                }
            });
        }
        if (isWritable) {
            writable.add(Range.closedOpen(from, to));
        }
    }

    @Override
    public void refresh(long from, long to) {
        forEachPage(loaded, from, to, false, (position, memory) -> {
            ByteBuffer expected = expected(position, memory.remaining());
            if (!memory.equals(expected)) { // writing zeros over a hole would allocate real disk space
                memory.put(expected);
            }
        });
    }

    @Override
    public void collect(long from, long to, Pages dirty) {
        forEachPage(writable, from, to, false, (position, memory) -> {
            if (!memory.equals(expected(position, memory.remaining()))) {
                dirty.add(position, memory);
            }
        });
    }

    /** Returns the bytes that the simulated file has at a position, with zeros beyond its end. */
    private ByteBuffer expected(long position, int length) {
        try {
            int count = file.peek(position, page.clear().limit(length));
            Arrays.fill(page.array(), count, length, (byte) 0);
            return page.rewind();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Visits the pages of a range, but may skip those that are empty in both the file and memory.
     *
     * @param isFresh whether the memory is known to hold zeros
     */
    private void forEachPage(RangeSet<Long> within, long from, long to, boolean isFresh, Pages action) {
        if (from >= to) {
            return;
        }
        for (Range<Long> range : within.subRangeSet(Range.closedOpen(from, to)).asRanges()) {
            long end = range.upperEndpoint();
            for (long at = range.lowerEndpoint(); at < end; ) {
                int length = (int) Math.min(end - at, ZEROS.length);
                if (at % ZEROS.length != 0 || !isEmpty(at, length, isFresh)) {
                    length = (int) Math.min(end - at, PAGE - at % PAGE);
                    action.add(at, memory(at, length));
                }
                at += length;
            }
        }
    }

    /**
     * Returns whether a range holds only zeros both in the file and in memory. That is true for most of a preallocated file,
     * such as a Kafka index.
     */
    private boolean isEmpty(long position, int length, boolean isFresh) {
        for (int offset = 0; offset < length; offset += PAGE) {
            if (!file.isHole(position + offset)) {
                return false;
            }
        }
        return isFresh || memory(position, length).equals(ByteBuffer.wrap(ZEROS, 0, length));
    }

    private ByteBuffer memory(long position, int length) {
        Map.Entry<Long, ByteBuffer> window = windows.floorEntry(position);
        return window.getValue().slice((int) (position - window.getKey()), length);
    }

    /**
     * Passes the remaining writes on to the disk, and frees the memory. If the program still uses a buffer afterwards,
     * it reads zeros and the JVM does not crash.
     */
    void close() throws IOException {
        try (channel) {
            file.collect(0, Long.MAX_VALUE);
            file.share(null);
            long size = channel.size();
            // Windows cannot truncate a mapped file, so it frees the memory when the mappings are garbage-collected.
            if (size > 0 && File.separatorChar == '/') {
                channel.truncate(0).write(ByteBuffer.allocate(1), size - 1);
            }
        }
    }
}
