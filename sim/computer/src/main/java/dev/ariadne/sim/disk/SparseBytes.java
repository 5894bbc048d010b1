package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Mixer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A sparse byte array in which unwritten bytes are zero. Its memory use depends on the data written rather than on its
 * length. Copies share unchanged chunks, and a chunk is as large as a page, so that an {@link Inode} can share it too.
 */
final class SparseBytes {
    private static final int CHUNK_BITS = 12;
    private static final int CHUNK = 1 << CHUNK_BITS;

    /** The maximum size of an image that is hashed in full. In larger images, only the written parts are hashed. */
    private static final int HASHED_WHOLE_MAX = 1 << 24;

    /** In those larger images, a part has this many chunks. */
    private static final int HASHED_CHUNKS = 16;

    /** The length of the part that is held in {@link #chunks}. */
    static final long NEAR_BYTES = 1 << 30;

    private static final int NEAR_CHUNKS = (int) (NEAR_BYTES >> CHUNK_BITS);

    private static final byte[] ZEROS = {};

    /** A shared array that stands in for every chunk of zeros, so that preallocated files need little memory. It is never modified. */
    private static final byte[] FULL_OF_ZEROS = new byte[CHUNK];

    /** Marks a chunk whose bytes are in {@link #base}. */
    private static final byte[] IN_BASE = new byte[CHUNK];

    private FileImage base = FileImage.EMPTY;

    /** Chunks of up to {@link #CHUNK} bytes. The bytes beyond the end of a short chunk are zero. */
    private byte[][] chunks = {};

    /** Marks the chunks that another image may share. Such a chunk must be copied before it is modified. */
    private boolean[] shared = {};

    /** The chunks beyond {@link #NEAR_BYTES}, by index. Copies do not share them. */
    private final TreeMap<Long, byte[]> far = new TreeMap<>();

    /** Returns an array that reads the given whole pages from a file image. They must be below {@link #NEAR_BYTES}. */
    static SparseBytes backedBy(FileImage base, BitSet pages) {
        SparseBytes bytes = new SparseBytes();
        bytes.base = base;
        bytes.growTo(pages.length() - 1);
        for (int index = pages.nextSetBit(0); index >= 0; index = pages.nextSetBit(index + 1)) {
            bytes.chunks[index] = IN_BASE;
            bytes.shared[index] = true;
        }
        return bytes;
    }

    private byte[] chunk(long index) {
        if (index < chunks.length) {
            return chunks[(int) index] == IN_BASE ? base.page((int) index) : chunks[(int) index];
        }
        return index < NEAR_CHUNKS ? ZEROS : far.getOrDefault(index, ZEROS);
    }

    /** Returns true if nothing was written in the chunk that contains a position. */
    boolean isHole(long position) {
        return chunk(position >> CHUNK_BITS).length == 0;
    }

    /** Returns the sectors beyond {@link #NEAR_BYTES} that may hold data, in ascending order. */
    LongStream farSectors() {
        int perChunk = CHUNK / SimFile.SECTOR;
        return far.keySet().stream().flatMapToLong(index -> LongStream.range(index * perChunk, (index + 1) * perChunk));
    }

    long farBytes() {
        return (long) far.size() * CHUNK;
    }

    SparseBytes copy() {
        Arrays.fill(shared, true);
        SparseBytes copy = new SparseBytes();
        copy.base = base;
        copy.chunks = chunks.clone();
        copy.shared = shared.clone();
        far.forEach((index, chunk) -> copy.far.put(index, chunk == FULL_OF_ZEROS ? chunk : chunk.clone()));
        return copy;
    }

    /** Makes a page use the given array, which must never change again. The rest of a short array's page is zero. */
    void setPage(long index, byte[] page) {
        if (index < NEAR_CHUNKS) {
            growTo((int) index);
            chunks[(int) index] = Arrays.equals(page, FULL_OF_ZEROS) ? FULL_OF_ZEROS : page;
            shared[(int) index] = true;
        } else {
            write(index << CHUNK_BITS, (index << CHUNK_BITS) + page.length, page, 0);
        }
    }

    /** Like {@link #setPage}, but only if that saves memory and does not change the contents. Returns whether the page now uses the array. */
    boolean sharePage(long index, byte[] page) {
        byte[] own = chunk(index);
        int common = Math.min(own.length, page.length);
        boolean isEqual = index < NEAR_CHUNKS
                && common > 0
                && Arrays.equals(own, 0, common, page, 0, common)
                && isZeroFrom(own, common)
                && isZeroFrom(page, common);
        if (isEqual) {
            setPage(index, page);
        }
        return isEqual;
    }

    /** Shares a page with another image if both have the same contents there. */
    void sharePage(long index, SparseBytes other) {
        if (sharePage(index, other.chunk(index))) {
            other.shared[(int) index] = true;
        }
    }

    private static boolean isZeroFrom(byte[] chunk, int from) {
        return Arrays.equals(chunk, from, chunk.length, FULL_OF_ZEROS, from, chunk.length);
    }

    byte at(long position) {
        byte[] chunk = chunk(position >> CHUNK_BITS);
        int offset = (int) (position & (CHUNK - 1));
        return offset < chunk.length ? chunk[offset] : 0;
    }

    void put(long position, byte value) {
        int offset = (int) (position & (CHUNK - 1));
        own(position >> CHUNK_BITS, offset + 1)[offset] = value;
    }

    /** Copies {@code count} bytes, starting at a position, into a buffer. */
    void read(long position, ByteBuffer into, int count) {
        for (long from = position, to = position + count; from < to; ) {
            int offset = (int) (from & (CHUNK - 1));
            int length = (int) Math.min(to - from, CHUNK - offset);
            byte[] chunk = chunk(from >> CHUNK_BITS);
            int known = Math.max(0, Math.min(length, chunk.length - offset));
            into.put(chunk, known == 0 ? 0 : offset, known);
            if (known < length) {
                into.put(FULL_OF_ZEROS, 0, length - known);
            }
            from += length;
        }
    }

    byte[] read(long position, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        read(position, bytes, count);
        return bytes.array();
    }

    /**
     * Copies the array, starting at {@code offset}, to the range from {@code from} inclusive to {@code to} exclusive.
     */
    void write(long from, long to, byte[] bytes, int offset) {
        for (long at = from; at < to; ) {
            int inChunk = (int) (at & (CHUNK - 1));
            int length = (int) Math.min(to - at, CHUNK - inChunk);
            byte[] chunk = own(at >> CHUNK_BITS, inChunk + length);
            System.arraycopy(bytes, (int) (offset + at - from), chunk, inChunk, length);
            if (inChunk + length == CHUNK && Arrays.equals(chunk, FULL_OF_ZEROS)) {
                shareZeros(at >> CHUNK_BITS);
            }
            at += length;
        }
    }

    private void shareZeros(long index) {
        if (index < NEAR_CHUNKS) {
            chunks[(int) index] = FULL_OF_ZEROS;
            shared[(int) index] = true;
        } else {
            far.put(index, FULL_OF_ZEROS);
        }
    }

    /** Zeroes the range from {@code from} inclusive to {@code to} exclusive. */
    void clear(long from, long to) {
        for (long at = from; at < to && at >> CHUNK_BITS < chunks.length; ) {
            int index = (int) (at >> CHUNK_BITS);
            int inChunk = (int) (at & (CHUNK - 1));
            int limit = inChunk + (int) Math.min(to - at, CHUNK - inChunk);
            if (inChunk == 0 && isZeroFrom(chunk(index), Math.min(limit, chunks[index].length))) {
                chunks[index] = ZEROS;
            } else if (inChunk < chunks[index].length) {
                Arrays.fill(own(index, 0), inChunk, Math.min(limit, chunks[index].length), (byte) 0);
            }
            at += limit - inChunk;
        }
        if (!far.isEmpty() && from < to) {
            far.subMap(from >> CHUNK_BITS, true, (to - 1) >> CHUNK_BITS, true)
                    .entrySet()
                    .removeIf(entry -> {
                        long start = entry.getKey() << CHUNK_BITS;
                        int first = (int) Math.max(0, from - start);
                        int limit = (int) Math.min(CHUNK, to - start);
                        Arrays.fill(entry.getValue(), first, limit, (byte) 0);
                        return first == 0 && limit == CHUNK;
                    });
        }
    }

    /** Zeroes all positions from {@code size} on. */
    void cut(long size) {
        clear(size, Long.MAX_VALUE);
    }

    /**
     * Hashes the first {@code size} bytes. Up to {@link #HASHED_WHOLE_MAX} bytes, the result equals the hash of a plain
     * array.
     */
    long hash(long size) {
        if (size <= HASHED_WHOLE_MAX) {
            boolean isWhole = chunks.length > 0 && chunks[0].length >= size;
            return Mixer.hash(isWhole ? chunk(0) : read(0, (int) size), 0, (int) size);
        }
        long hash = size;
        for (int index = 0; index < chunks.length; index++) {
            if (chunks[index].length > 0) {
                int part = index / HASHED_CHUNKS;
                byte[] bytes = read((long) part * HASHED_CHUNKS * CHUNK, HASHED_CHUNKS * CHUNK);
                hash = Mixer.fold(Mixer.fold(hash, part), Mixer.hash(bytes));
                index = (part + 1) * HASHED_CHUNKS - 1;
            }
        }
        for (var entry : far.entrySet()) {
            hash = Mixer.fold(Mixer.fold(hash, entry.getKey()), Mixer.hash(entry.getValue()));
        }
        return Mixer.mix(hash);
    }

    /** Returns whether both arrays have equal chunks, and therefore equal hashes. */
    boolean hasSameChunksAs(SparseBytes other) {
        return far.isEmpty()
                && other.far.isEmpty()
                && IntStream.range(0, Math.max(chunks.length, other.chunks.length))
                        .allMatch(index -> Arrays.equals(chunk(index), other.chunk(index)));
    }

    private void growTo(int index) {
        if (index >= chunks.length) {
            int before = chunks.length;
            chunks = Arrays.copyOf(chunks, Math.max(index + 1, Math.min(NEAR_CHUNKS, 2 * before)));
            shared = Arrays.copyOf(shared, chunks.length);
            Arrays.fill(chunks, before, chunks.length, ZEROS);
        }
    }

    /** Returns an unshared chunk of at least the given length. */
    private byte[] own(long number, int length) {
        if (number >= NEAR_CHUNKS) {
            far.remove(number, FULL_OF_ZEROS);
            return far.computeIfAbsent(number, any -> new byte[CHUNK]);
        }
        int index = (int) number;
        growTo(index);
        byte[] chunk = chunk(index);
        if (length > chunk.length) {
            chunk = Arrays.copyOf(chunk, Math.max(length, Math.min(CHUNK, 2 * chunk.length)));
        } else if (shared[index]) {
            chunk = chunk.clone();
        } else {
            return chunk;
        }
        chunks[index] = chunk;
        shared[index] = false;
        return chunk;
    }
}
