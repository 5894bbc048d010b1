package dev.ariadne.sim.redis.common;

import java.util.HexFormat;

/** Formats keys and values for one line of a trace. In the input strings, each character represents one byte. */
public final class Display {
    private static final int CHARS_SHOWN = 60;

    private Display() {}

    /** Returns a word as it is if it is short and plain, and otherwise {@link #quoted}. */
    public static String word(String bytes) {
        boolean isPlain = !bytes.isEmpty()
                && bytes.length() <= CHARS_SHOWN
                && bytes.chars().allMatch(c -> c > ' ' && c <= '~' && c != '"' && c != '\\');
        return isPlain ? bytes : quoted(bytes);
    }

    static String quoted(String bytes) {
        StringBuilder text = new StringBuilder("\"");
        int index = 0;
        for (; index < bytes.length() && text.length() <= CHARS_SHOWN; index++) {
            char c = bytes.charAt(index);
            switch (c) {
                case '"', '\\' -> text.append('\\').append(c);
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                default ->
                    text.append(
                            c >= ' ' && c <= '~' ? c : "\\x" + HexFormat.of().toHexDigits((byte) c));
            }
        }
        return text + (index < bytes.length() ? "...\"" : "\"");
    }
}
