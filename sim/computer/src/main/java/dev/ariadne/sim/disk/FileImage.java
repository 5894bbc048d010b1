package dev.ariadne.sim.disk;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** An immutable copy of a file's contents. The disks that install an image share its memory, and copy only the pages that they change. */
@Internal
public final class FileImage {
    public static final FileImage EMPTY = new FileImage(0, new BitSet(), List.of());

    /** Images can share equal segments. A smaller value finds more of them, but a store then needs more files. */
    private static final int SEGMENT_PAGES = 64;

    private static final int PAGE = Inode.PAGE;
    private static final byte[] ZERO_PAGE = new byte[PAGE];

    /** Holds the data of encoded images. */
    public interface SegmentStore {
        /** Stores a segment, and returns its ID. */
        long put(byte[] segment);

        /** @throws IOException if the segment is missing */
        ByteBuffer get(long id) throws IOException;
    }

    private final long size;

    /** The pages that are not all zero. */
    private final BitSet dataPages;

    /** The consecutive parts of the file, each without its trailing pages of zeros. */
    private final List<ByteBuffer> segments;

    private FileImage(long size, BitSet dataPages, List<ByteBuffer> segments) {
        this.size = size;
        this.dataPages = dataPages;
        this.segments = segments;
    }

    /** Copies a file into the heap. */
    public static FileImage of(DiskFile file) throws IOException {
        long size = file.size();
        BitSet dataPages = new BitSet();
        List<ByteBuffer> segments = new ArrayList<>();
        for (long start = 0; start < size; start += SEGMENT_PAGES * PAGE) {
            byte[] bytes = new byte[(int) Math.min(SEGMENT_PAGES * PAGE, size - start)];
            file.peek(start, ByteBuffer.wrap(bytes));
            int end = 0;
            for (int from = 0; from < bytes.length; from += PAGE) {
                int to = Math.min(from + PAGE, bytes.length);
                if (!Arrays.equals(bytes, from, to, ZERO_PAGE, 0, to - from)) {
                    dataPages.set(Math.toIntExact((start + from) / PAGE));
                    end = to;
                }
            }
            segments.add(ByteBuffer.wrap(end == bytes.length ? bytes : Arrays.copyOf(bytes, end)));
        }
        return new FileImage(size, dataPages, segments);
    }

    /** Writes the IDs of the segments to the output, and their data to the store. */
    public void encode(DataOutput out, SegmentStore store) throws IOException {
        out.writeLong(size);
        byte[] bits = dataPages.toByteArray();
        out.writeInt(bits.length);
        out.write(bits);
        for (ByteBuffer segment : segments) {
            byte[] bytes = new byte[segment.capacity()];
            segment.get(0, bytes);
            out.writeLong(store.put(bytes));
        }
    }

    /** Reads the output of {@link #encode}. The result uses the store's buffers without copying them. */
    public static FileImage decode(DataInput in, SegmentStore store) throws IOException {
        long size = in.readLong();
        byte[] bits = new byte[in.readInt()];
        in.readFully(bits);
        List<ByteBuffer> segments = new ArrayList<>();
        for (long start = 0; start < size; start += SEGMENT_PAGES * PAGE) {
            segments.add(store.get(in.readLong()));
        }
        return new FileImage(size, BitSet.valueOf(bits), segments);
    }

    long size() {
        return size;
    }

    /** Returns a new set of the pages below the limit that are not all zero. */
    BitSet dataPagesBelow(int limit) {
        return dataPages.get(0, limit);
    }

    /** Returns the first page from the given one on that is not all zero, or -1. */
    int nextDataPage(int from) {
        return dataPages.nextSetBit(from);
    }

    /** Returns a copy of a page that is not all zero. The last page of the file may be short. */
    byte[] page(int index) {
        byte[] page = new byte[(int) Math.min(PAGE, size - (long) index * PAGE)];
        segments.get(index / SEGMENT_PAGES).get(index % SEGMENT_PAGES * PAGE, page);
        return page;
    }
}
