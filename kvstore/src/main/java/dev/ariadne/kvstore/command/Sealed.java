package dev.ariadne.kvstore.command;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.zip.CRC32C;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Wraps every encoded value in an envelope. A value together with its envelope is called a form. A form consists of a
 * kind byte, a version byte, the contents, and a CRC-32C of all preceding bytes.
 */
@Internal
public final class Sealed {
    /** Version 2 added key revisions. */
    private static final byte VERSION = 2;

    private static final int HEADER_BYTES = 2;

    private Sealed() {}

    /**
     * Decodes the contents of a form. An {@code IllegalArgumentException} from a constructor is also treated as
     * corruption.
     */
    @FunctionalInterface
    public interface Body<T> {
        T read(ByteReader in) throws CodecException;
    }

    /** Starts a form and returns the writer for its contents. {@code kind} must be an ASCII letter. */
    public static ByteWriter begin(char kind) {
        return begin(kind, 256);
    }

    /** Like {@link #begin(char)}, with the initial capacity of the writer. */
    static ByteWriter begin(char kind, int capacity) {
        return new ByteWriter(capacity).int8(kind).int8(VERSION);
    }

    /** Completes a form by appending its checksum. */
    public static Bytes seal(ByteWriter out) {
        return Bytes.wrap(out.int32(checksum(out.array(), out.length())).toByteArray());
    }

    /**
     * Verifies the checksum, kind and version of a form, and decodes it. {@code body} must consume all of the contents.
     */
    public static <T> T open(char kind, Bytes sealed, Body<T> body) throws CodecException {
        try {
            ByteReader in = contents(kind, sealed.toByteArray());
            T value = body.read(in);
            in.end();
            return value;
        } catch (CodecException | IllegalArgumentException e) {
            throw new CodecException("form " + kind + ": " + e.getMessage());
        }
    }

    private static ByteReader contents(char kind, byte[] sealed) throws CodecException {
        int end = sealed.length - Integer.BYTES;
        if (end < HEADER_BYTES) {
            throw new CodecException(sealed.length + " bytes are too few");
        }
        int checksum = new ByteReader(sealed, end, sealed.length).int32("checksum");
        if (checksum != checksum(sealed, end)) {
            throw new CodecException("its checksum does not match");
        } else if (sealed[0] != kind) {
            throw new CodecException("its kind is " + sealed[0] + ", not " + (int) kind);
        } else if (sealed[1] != VERSION) {
            throw new CodecException("its version is " + sealed[1] + ", not " + VERSION);
        }
        return new ByteReader(sealed, HEADER_BYTES, end);
    }

    private static int checksum(byte[] form, int length) {
        CRC32C crc = new CRC32C();
        crc.update(form, 0, length);
        return (int) crc.getValue();
    }
}
