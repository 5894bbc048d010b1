package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import java.util.HexFormat;

/** Shows binary data as text, so that an identifier in the data stays visible. */
public final class BinaryText {
    private static final int UUID_BYTES = 16;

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

    /** Inserts the hyphens of a UUID into 32 hexadecimal digits. */
    public static String asUuid(String digits) {
        return digits.replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
    }
}
