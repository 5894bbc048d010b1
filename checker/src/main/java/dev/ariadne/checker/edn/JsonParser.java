package dev.ariadne.checker.edn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A streaming parser for JSON. It produces the same types as {@link EdnParser}: null, {@code Boolean}, {@code Long} or
 * {@code BigInteger}, {@code Double}, {@code String}, {@code List}, and {@code Map} with string keys. A value that JSON
 * cannot represent is written as an object whose only member, {@value #EDN}, holds EDN text. Malformed input causes an
 * {@link EdnException}.
 */
public final class JsonParser {
    /** The name of the member that holds a value as EDN text. */
    static final String EDN = "#edn";

    private static final int DEPTH_MAX = 256;
    private static final int WORD_MAX = 4096;

    private final TextSource text;
    private final ValueCache recent = new ValueCache();

    /** The current nesting depth. Invariant: depth ≤ DEPTH_MAX. */
    private int depth;

    /** Creates a parser that starts at the current position of {@code text}. */
    public JsonParser(TextSource text) {
        this.text = text;
    }

    /** Consumes the given bracket or separator, and returns whether it came next. */
    public boolean enter(char bracket) {
        skipBlank();
        if (text.peek() != bracket) {
            return false;
        }
        text.skip();
        return true;
    }

    /** Returns whether any input is left. */
    public boolean hasNext() {
        skipBlank();
        return text.peek() != TextSource.END;
    }

    /** Returns the position of the next value, for {@link #error}. */
    public long position() {
        skipBlank();
        return text.position();
    }

    /** Returns an error that points at {@code position}. */
    public EdnException error(long position, String cause) {
        return text.error(position, cause);
    }

    /** Returns an error that names the character found instead of {@code expected}. */
    public EdnException unexpected(String expected) {
        long here = position();
        int c = text.peek();
        String found = c == TextSource.END ? "the end" : "'" + EdnParser.printable(String.valueOf((char) c)) + "'";
        return error(here, "expected " + expected + ", found " + found);
    }

    /** Parses the next value. */
    public @Nullable Object next() {
        if (++depth > DEPTH_MAX) {
            throw error(text.position(), "nested deeper than " + DEPTH_MAX);
        }
        long start = position();
        Object value = switch (text.peek()) {
            case '{' -> object(start);
            case '[' -> array();
            case '"' -> string();
            default -> literal(start);
        };
        depth--;
        return value;
    }

    private void skipBlank() {
        for (int c = text.peek(); c == ' ' || c == '\n' || c == '\r' || c == '\t'; c = text.peek()) {
            text.take();
        }
    }

    /** Parses a member's name and the colon after it. */
    public String name() {
        if (position() >= 0 && text.peek() != '"') {
            throw unexpected("a name");
        }
        String name = string();
        if (!enter(':')) {
            throw unexpected("':'");
        }
        return name;
    }

    private @Nullable Object object(long start) {
        text.skip();
        Map<@Nullable Object, @Nullable Object> members = new LinkedHashMap<>();
        boolean more = !enter('}');
        while (more) {
            long here = position();
            String name = name();
            if (members.containsKey(name)) {
                throw error(here, "an object with member \"" + EdnParser.printable(name) + "\" twice");
            }
            members.put(name, next());
            more = goesOn('}');
        }
        boolean wrapped = members.size() == 1 && members.get(EDN) instanceof String;
        return wrapped ? edn(start, (String) members.get(EDN)) : Collections.unmodifiableMap(members);
    }

    private @Nullable Object edn(long start, @Nullable String form) {
        try {
            return EdnParser.parseOne(EDN, String.valueOf(form));
        } catch (EdnException e) {
            throw error(start, "in the EDN, " + e.getMessage());
        }
    }

    private List<@Nullable Object> array() {
        text.skip();
        List<@Nullable Object> elements = new ArrayList<>();
        boolean more = !enter(']');
        while (more) {
            elements.add(next());
            more = goesOn(']');
        }
        return Collections.unmodifiableList(Arrays.asList(elements.toArray()));
    }

    /** Consumes a comma and returns true, or consumes {@code close} and returns false. */
    public boolean goesOn(char close) {
        if (enter(',')) {
            return true;
        }
        if (!enter(close)) {
            throw unexpected("',' or '" + close + "'");
        }
        return false;
    }

    private String string() {
        long start = text.position();
        text.skip();
        text.mark();
        for (int c = text.peek(); c != TextSource.END; c = text.peek()) {
            if (c < ' ') {
                throw error(text.position(), "a control character in a string");
            }
            if (c == '"' || c == '\\') {
                String plain = text.word(recent, 0, 0);
                text.release();
                text.skip();
                return c == '"' ? plain : escapedString(start, new StringBuilder(plain));
            }
            text.skip();
        }
        throw error(start, "unterminated string");
    }

    /** Parses the rest of a string, after its first backslash. */
    private String escapedString(long start, StringBuilder out) {
        out.append(escape());
        for (int c = text.peek(); c != TextSource.END; c = text.peek()) {
            if (c < ' ') {
                throw error(text.position(), "a control character in a string");
            }
            text.skip();
            if (c == '"') {
                return recent.same(out.toString());
            }
            out.append(c == '\\' ? escape() : (char) c);
        }
        throw error(start, "unterminated string");
    }

    private char escape() {
        long here = text.position() - 1;
        int c = text.peek();
        if (c == TextSource.END) {
            throw error(here, "unterminated string");
        }
        text.take();
        return switch (c) {
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'n' -> '\n';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '"', '\\', '/' -> (char) c;
            case 'u' -> unicode(here);
            default ->
                throw error(
                        here, "'\\" + EdnParser.printable(String.valueOf((char) c)) + "' is not a valid JSON escape");
        };
    }

    private char unicode(long start) {
        int unit = 0;
        for (int i = 0; i < 4; i++) {
            int c = text.peek();
            int digit = c < 0x80 && c >= 0 ? Character.digit(c, 16) : -1;
            if (digit < 0) {
                throw error(start, "\\u requires four hexadecimal digits");
            }
            text.skip();
            unit = 16 * unit + digit;
        }
        return (char) unit;
    }

    private @Nullable Object literal(long start) {
        text.mark();
        while (isOfWord(text.peek())) {
            text.skip();
            if (text.marked() > WORD_MAX) {
                throw error(start, "a word of more than " + WORD_MAX + " characters");
            }
        }
        if (text.marked() == 0) {
            text.release();
            throw unexpected("a value");
        }
        Object value = Numbers.isShortInteger(text) ? (Object) recent.number(Numbers.shortInteger(text)) : null;
        String word = value == null ? text.word() : "";
        text.release();
        return value != null ? value : named(word, start);
    }

    private @Nullable Object named(String word, long start) {
        return switch (word) {
            case "null" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> {
                Object number = Numbers.json(word);
                if (number == null) {
                    throw error(start, "'" + EdnParser.printable(word) + "' is not a valid JSON value");
                }
                yield number;
            }
        };
    }

    private static boolean isOfWord(int c) {
        return (c >= '0' && c <= '9')
                || (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || c == '-'
                || c == '+'
                || c == '.'
                || c == '_';
    }
}
