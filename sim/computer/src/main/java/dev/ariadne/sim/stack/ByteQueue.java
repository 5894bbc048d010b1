package dev.ariadne.sim.stack;

import static com.google.common.base.Verify.verify;

/** A bounded FIFO queue of bytes. The buffer grows on demand, so a connection with little traffic uses little memory. */
final class ByteQueue {
    private static final int LEAST = 512;

    private int limit;

    /** A ring buffer that starts at {@link #head}. Its length is a power of two, or 0 before the first write. */
    private byte[] ring = new byte[0];

    private int head;
    private int size;

    ByteQueue(int limit) {
        this.limit = limit;
    }

    int size() {
        return size;
    }

    int room() {
        return Math.max(0, limit - size);
    }

    int limit() {
        return limit;
    }

    /** Changes the maximum size. If the queue holds more bytes than the new limit, those bytes stay in the queue. */
    void limit(int bytes) {
        limit = bytes;
    }

    void add(byte[] from, int offset, int length) {
        verify(length <= room(), "%s bytes do not fit into room for %s", length, room());
        if (size + length > ring.length) {
            grow(size + length);
        }
        int tail = (head + size) & (ring.length - 1);
        int first = Math.min(length, ring.length - tail);
        System.arraycopy(from, offset, ring, tail, first);
        System.arraycopy(from, offset + first, ring, 0, length - first);
        size += length;
    }

    /** Copies bytes from the given position in the queue without removing them. */
    void copy(int at, byte[] to, int offset, int length) {
        verify(at >= 0 && at + length <= size, "no %s bytes at %s of %s", length, at, size);
        if (length == 0) {
            return;
        }
        int start = (head + at) & (ring.length - 1);
        int first = Math.min(length, ring.length - start);
        System.arraycopy(ring, start, to, offset, first);
        System.arraycopy(ring, 0, to, offset + first, length - first);
    }

    /** Removes bytes from the front of the queue. */
    void drop(int count) {
        verify(count >= 0 && count <= size, "cannot drop %s of %s bytes", count, size);
        if (count > 0) {
            head = (head + count) & (ring.length - 1);
            size -= count;
        }
    }

    private void grow(int needed) {
        byte[] larger = new byte[Math.max(LEAST, Integer.highestOneBit(needed - 1) << 1)];
        copy(0, larger, 0, size);
        ring = larger;
        head = 0;
    }
}
