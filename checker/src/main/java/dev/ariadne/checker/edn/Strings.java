package dev.ariadne.checker.edn;

import java.util.HexFormat;

/** Parses quoted strings. EDN allows control characters in a string, and JSON allows an escaped slash. */
enum Strings {
    EDN,
    JSON;

    /** Limits an EDN string. It may span lines, so a missing quote would otherwise load the rest of the file. */
    private static final int EDN_LENGTH_MAX = 1 << 23;

    /** Parses the string whose opening quote is next. */
    String parse(TextSource text, ValueCache recent) {
        String plain = text.plainString(recent);
        if (plain != null) {
            return plain;
        }
        long start = text.position();
        text.skip();
        StringBuilder out = new StringBuilder();
        for (int c = text.peek(); c != TextSource.END; c = text.peek()) {
            if (this == JSON && c < ' ') {
                throw text.error(text.position(), "a control character in a string");
            }
            if (this == EDN && out.length() > EDN_LENGTH_MAX) {
                throw text.error(start, "a value of more than " + EDN_LENGTH_MAX + " characters");
            }
            text.take();
            if (c == '"') {
                return recent.same(out.toString());
            }
            out.append(c == '\\' && text.peek() != TextSource.END ? escape(text) : (char) c);
        }
        throw text.error(start, "unterminated string");
    }

    /** Parses an escape after its backslash. */
    private char escape(TextSource text) {
        long start = text.position() - 1;
        char c = text.take();
        return switch (c) {
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'n' -> '\n';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '"', '\\' -> c;
            case 'u' -> {
                StringBuilder hex = new StringBuilder();
                while (hex.length() < 4 && text.peek() != TextSource.END) {
                    hex.append(text.take());
                }
                yield unicode(text, start, hex.toString());
            }
            default -> {
                if (this == JSON && c == '/') {
                    yield c;
                }
                throw text.error(start, "'\\" + EdnParser.printable(c) + "' is not a valid " + this + " escape");
            }
        };
    }

    /** Returns the character whose code is {@code hex}. */
    static char unicode(TextSource text, long start, String hex) {
        if (hex.length() != 4 || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            throw text.error(start, "\\u requires four hexadecimal digits");
        }
        return (char) HexFormat.fromHexDigits(hex);
    }
}
