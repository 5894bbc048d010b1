package dev.ariadne.raft.storage;

import com.google.common.primitives.Ints;
import dev.ariadne.raft.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The framing of log and snapshot files:
 *
 * <pre>
 * length            4   payload length, at least one byte
 * header CRC-32C    4   covers salt, offset and length
 * payload CRC-32C   4   covers salt, offset, length and payload
 * payload
 * </pre>
 *
 * The checksums cover the location of the frame: the salt identifies the file, and the offset is the position in that
 * file. Neither zeros nor data left by another write can therefore be mistaken for a frame. The length has its own
 * checksum so that a reader can still find the next frame if the payload is corrupt.
 */
final class FrameFormat {
    static final int HEADER_BYTES = 12;

    private final CRC32C crc = new CRC32C();

    /** The input of the header checksum: the salt, followed by space for the offset and the length. */
    private final ByteBuffer place;

    FrameFormat(long... salt) {
        place = ByteBuffer.allocate(salt.length * Long.BYTES + Long.BYTES + Integer.BYTES);
        for (long value : salt) {
            place.putLong(value);
        }
    }

    /** Reserves space for a header. The caller then writes the payload. */
    static void begin(ByteWriter out) {
        out.int32(0).int32(0).int32(0);
    }

    /**
     * Fills in the header of the frame at {@code start} in the writer, which will be stored at {@code offset} in the
     * file.
     */
    void seal(ByteWriter out, int start, long offset) {
        int length = out.length() - start - HEADER_BYTES;
        out.setInt32(start, length);
        out.setInt32(start + Integer.BYTES, headerCrc(offset, length));
        crc.update(out.array(), start + HEADER_BYTES, length);
        out.setInt32(start + 2 * Integer.BYTES, (int) crc.getValue());
    }

    /** Returns the payload length from the header at {@code start}, or -1 if there is no valid header. */
    int length(byte[] bytes, int start, long offset) {
        if (bytes.length - start < HEADER_BYTES) {
            return -1;
        }
        int length = int32(bytes, start);
        boolean valid = length > 0 && int32(bytes, start + Integer.BYTES) == headerCrc(offset, length);
        return valid ? length : -1;
    }

    /** Whether the payload is complete and matches its checksum. The header at {@code start} must be valid. */
    boolean isIntact(byte[] bytes, int start, int length, long offset) {
        if (length > bytes.length - start - HEADER_BYTES) {
            return false;
        }
        headerCrc(offset, length);
        crc.update(bytes, start + HEADER_BYTES, length);
        return int32(bytes, start + 2 * Integer.BYTES) == (int) crc.getValue();
    }

    /** Computes the header checksum, and leaves {@code crc} ready for the payload to be added. */
    private int headerCrc(long offset, int length) {
        int end = place.capacity();
        place.putLong(end - Integer.BYTES - Long.BYTES, offset).putInt(end - Integer.BYTES, length);
        crc.reset();
        crc.update(place.array());
        return (int) crc.getValue();
    }

    private static int int32(byte[] bytes, int at) {
        return Ints.fromBytes(bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]);
    }
}
