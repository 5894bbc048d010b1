package dev.ariadne.checker.edn;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a file, detected from its first bytes: UTF-8, or UTF-16 with a byte order mark. Either may
 * be compressed with gzip.
 *
 * @param in the decompressed stream, positioned after the byte order mark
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
                BOMInputStream text = BOMInputStream.builder()
                        .setInputStream(bytes)
                        .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                        .get();
                return new Encoding(text, Charset.forName(requireNonNullElse(text.getBOMCharsetName(), "UTF-8")));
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
        if (startsWith(bytes, TAR_AT, 'u', 's', 't', 'a', 'r')) {
            return "this is a tar archive; unpack it first, and pass the history file";
        }
        return startsWith(bytes, 0, 0) || startsWith(bytes, 1, 0)
                ? "this is binary data, or UTF-16 without a byte order mark; save the file as UTF-8"
                : null;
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
