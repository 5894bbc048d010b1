package dev.ariadne.raft.codec;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Encodes values into a growing byte array, for decoding with a {@link ByteReader}. */
@Internal
public final class ByteWriter {
    private static final int LENGTH_MAX = Integer.MAX_VALUE - 8;

    private ByteBuffer buffer;

    public ByteWriter() {
        this(256);
    }

    public ByteWriter(int capacity) {
        buffer = ByteBuffer.allocate(capacity);
    }

    /** Returns the number of bytes written. */
    public int length() {
        return buffer.position();
    }

    public ByteWriter int8(int value) {
        reserve(Byte.BYTES).put((byte) value);
        return this;
    }

    public ByteWriter int32(int value) {
        reserve(Integer.BYTES).putInt(value);
        return this;
    }

    public ByteWriter int64(long value) {
        reserve(Long.BYTES).putLong(value);
        return this;
    }

    /** Writes the bytes without a length prefix. The reader must know the length. */
    public ByteWriter raw(Bytes bytes) {
        bytes.putInto(reserve(bytes.length()));
        return this;
    }

    /** Writes the length, followed by the bytes. */
    public ByteWriter bytes(Bytes bytes) {
        return int32(bytes.length()).raw(bytes);
    }

    /** Overwrites four bytes that were written before. */
    public void setInt32(int position, int value) {
        checkArgument(position + Integer.BYTES <= length(), "%s is not written yet", position);
        buffer.putInt(position, value);
    }

    /** Discards the contents but keeps the allocated capacity. */
    public void clear() {
        buffer.clear();
    }

    /** Returns the backing array, whose first {@link #length} bytes are valid. The next write may replace the array. */
    public byte[] array() {
        return buffer.array();
    }

    /** Returns a view of the contents that is valid until the next write. */
    public ByteBuffer written() {
        return buffer.duplicate().flip();
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(buffer.array(), length());
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            long needed = (long) length() + bytes;
            checkArgument(needed <= LENGTH_MAX, "%s bytes do not fit in one array", needed);
            int capacity = (int) Math.min(LENGTH_MAX, Math.max(needed, 2L * buffer.capacity()));
            buffer = ByteBuffer.wrap(Arrays.copyOf(buffer.array(), capacity)).position(length());
        }
        return buffer;
    }
}
