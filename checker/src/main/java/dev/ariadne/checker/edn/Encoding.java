package dev.ariadne.checker.edn;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a file, detected from its first bytes: UTF-8, or UTF-16 with or without a byte order mark. Either may
 * be compressed with gzip.
 *
 * @param in the decompressed stream, positioned at the first byte
 */
record Encoding(InputStream in, Charset charset) {
    private static final int BEGINNING = 512;
    private static final int BUFFER = 1 << 16;

    /** The maximum number of nested gzip layers. */
    private static final int LAYERS_MAX = 3;

    /** The offset of the magic string in a tar archive. */
    private static final int TAR_AT = 257;

    /** Detects the encoding of a stream. {@code name} is its name in error messages. */
    static Encoding of(String name, InputStream in) throws IOException {
        InputStream layer = in;
        for (int layers = 0; layers <= LAYERS_MAX; layers++) {
            PushbackInputStream bytes = new PushbackInputStream(layer, BEGINNING);
            byte[] beginning = bytes.readNBytes(BEGINNING);
            bytes.unread(beginning);
            if (!startsWith(beginning, 0, 0x1f, 0x8b)) {
                String cause = refusal(beginning);
                if (cause != null) {
                    throw new EdnException(name + ": " + cause);
                }
                return new Encoding(bytes, charset(beginning));
            }
            layer = new GZIPInputStream(bytes, BUFFER);
        }
        throw new EdnException(name + ": compressed more than " + LAYERS_MAX + " times");
    }

    /** Returns an error message if the first bytes show an unsupported binary format, and null otherwise. */
    private static @Nullable String refusal(byte[] bytes) {
        if (startsWith(bytes, 0, 'J', 'E', 'P', 'S', 'E', 'N')) {
            return "this is Jepsen's binary store; give history.edn from the same directory instead";
        }
        String packed = startsWith(bytes, 0, 'P', 'K', 3, 4)
                ? "zip"
                : startsWith(bytes, 0, 0x28, 0xb5, 0x2f, 0xfd)
                        ? "zstd"
                        : startsWith(bytes, 0, 'B', 'Z', 'h')
                                ? "bzip2"
                                : startsWith(bytes, 0, 0xfd, '7', 'z', 'X', 'Z') ? "xz" : null;
        if (packed != null) {
            return "compressed with " + packed
                    + "; unpack it first, or compress the history with gzip, which is supported";
        }
        return startsWith(bytes, TAR_AT, 'u', 's', 't', 'a', 'r')
                ? "this is a tar archive; unpack it first, and pass the history file"
                : null;
    }

    /**
     * Detects the charset. A history begins with an ASCII character, so UTF-16 without a byte order mark can be
     * recognised by the position of a zero byte.
     */
    private static Charset charset(byte[] bytes) {
        if (startsWith(bytes, 0, 0xff, 0xfe) || (bytes.length > 1 && bytes[0] != 0 && bytes[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        boolean bigEndian = startsWith(bytes, 0, 0xfe, 0xff) || (bytes.length > 1 && bytes[0] == 0 && bytes[1] != 0);
        return bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    private static boolean startsWith(byte[] bytes, int at, int... expected) {
        if (bytes.length < at + expected.length) {
            return false;
        }
        for (int i = 0; i < expected.length; i++) {
            if ((bytes[at + i] & 0xff) != expected[i]) {
                return false;
            }
        }
        return true;
    }
}
