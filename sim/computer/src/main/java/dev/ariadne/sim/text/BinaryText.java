package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import com.google.common.primitives.Shorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Shows binary data as text, so that an identifier in the data stays visible. */
public final class BinaryText {
    private static final int UUID_BYTES = 16;
    private static final int EXPANDED_BYTES_MAX = 16 << 20;
    private static final Pattern ESCAPED_BYTE = Pattern.compile("<[0189][0-9a-f]>|<[a-f][0-9]>");

    private BinaryText() {}

    /** Returns printable UTF-8 unchanged, and any other 16 bytes as a UUID. In all other data, an unprintable byte appears as {@code <0a>}. */
    public static String of(byte[] data) {
        String text = new String(data, UTF_8);
        if (Utf8.isWellFormed(data)
                && text.chars().allMatch(c -> !Character.isISOControl(c) || "\t\n\r".indexOf(c) >= 0)) {
            return text;
        } else if (data.length == UUID_BYTES) {
            return asUuid(HexFormat.of().formatHex(data));
        }
        StringBuilder escaped = new StringBuilder();
        for (byte b : data) {
            if (b >= ' ' && b <= '~') {
                escaped.append((char) b);
            } else {
                escaped.append('<').append(HexFormat.of().toHexDigits(b)).append('>');
            }
        }
        return escaped.toString();
    }

    /** Like {@link #of}, but first expands data in the formats gzip and zlib. Corrupt data stays as it is. */
    public static String ofExpanded(byte[] data) {
        int header = data.length < 2 ? 0 : Short.toUnsignedInt(Shorts.fromByteArray(data));
        boolean isGzip = header == 0x1f8b;
        if (!isGzip && ((header & 0x8f00) != 0x0800 || header % 31 != 0)) { // RFC 1950, section 2.2
            return of(data);
        }
        InputStream source = new ByteArrayInputStream(data);
        try (InputStream in = isGzip ? new GZIPInputStream(source) : new InflaterInputStream(source)) {
            byte[] expanded = in.readNBytes(EXPANDED_BYTES_MAX);
            return of(expanded.length > 0 && in.read() < 0 ? expanded : data);
        } catch (IOException e) {
            return of(data);
        }
    }

    /** Returns whether a text has an unprintable byte in the notation of {@link #of}. */
    public static boolean isBinary(String text) {
        return ESCAPED_BYTE.matcher(text).find();
    }

    /** Inserts the hyphens of a UUID into 32 hexadecimal digits. */
    public static String asUuid(String digits) {
        return digits.replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
    }
}
