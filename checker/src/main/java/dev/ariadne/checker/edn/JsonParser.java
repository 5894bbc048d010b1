package dev.ariadne.checker.edn;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A streaming parser for JSON. It produces the same types as {@link EdnParser}: null, {@code Boolean}, {@code Long} or
 * {@code BigInteger}, {@code Double}, {@code BigDecimal} (if a double would round the number),
 * {@code String}, {@code List}, and {@code Map} with string keys. A value that JSON
 * cannot represent is written as an object whose only member, {@value #EDN}, holds EDN text. Malformed input causes an
 * {@link EdnException}.
 *
 * <p>Gson is not used here, because it more than doubles the time of checking a large file.
 */
public final class JsonParser {
    /** The name of the member that holds a value as EDN text. */
    static final String EDN = "#edn";

    private static final int DEPTH_MAX = 256;

    /** Limits the names that the parser remembers, because the keys of a map are names too. */
    private static final int NAMES_MAX = 256;

    private final TextSource text;
    private final ValueCache recent = new ValueCache();

    /** A member's name, with the name that followed it most recently. Histories repeat one sequence of names, so the parser first compares the text with that successor. */
    private static final class Name {
        final String text;

        /** The name as it was written, from the brace or comma before it up to its value. */
        final char[] written;

        final boolean isFirst;

        @Nullable
        Name successor;

        Name(String text, String written) {
            this.text = text;
            this.isFirst = written.startsWith("{");
            this.written = written.toCharArray();
        }
    }

    private final Map<String, Name> firstNames = new HashMap<>();
    private final Map<String, Name> laterNames = new HashMap<>();
    private Name previous = new Name("", "");

    /** The current nesting depth. Invariant: depth ≤ DEPTH_MAX. */
    private int depth;

    /** Creates a parser that starts at the current position of {@code text}. */
    public JsonParser(TextSource text) {
        this.text = text;
    }

    /** Parses a text that consists of one value. {@code source} is its name in error messages. */
    public static @Nullable Object parseOne(String source, String text) {
        JsonParser parser = new JsonParser(TextSource.of(source, text));
        Object value = parser.next();
        if (parser.hasNext()) {
            throw parser.unexpected("the end of the JSON");
        }
        return value;
    }

    /** Consumes the given bracket or separator, and returns whether it came next. */
    public boolean enter(char bracket) {
        if (text.skipBlanks() != bracket) {
            return false;
        }
        text.skip();
        return true;
    }

    /** Returns whether any input is left. */
    public boolean hasNext() {
        return text.skipBlanks() != TextSource.END;
    }

    /** Returns the position of the next value, for {@link #error}. */
    public long position() {
        text.skipBlanks();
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
        String found = c == TextSource.END ? "the end" : "'" + EdnParser.printable((char) c) + "'";
        return error(here, "expected " + expected + ", found " + found);
    }

    /** Parses the next value. */
    public @Nullable Object next() {
        int first = text.skipBlanks();
        if (first == '"') {
            return Strings.JSON.parse(text, recent);
        }
        if (first != '{' && first != '[') {
            long integer = text.integer();
            if (integer == TextSource.NO_INTEGER) {
                return literal(text.position());
            }
            // Most members of an operation are times, which would only evict other values from the cache.
            return depth == 0 ? Long.valueOf(integer) : recent.number(integer);
        }
        if (++depth > DEPTH_MAX) {
            throw error(text.position(), "nested deeper than " + DEPTH_MAX);
        }
        Object value = first == '{' ? object(text.position()) : array();
        depth--;
        return value;
    }

    /**
     * Parses the text up to the next value of an object, and returns the name of that member. Returns null at the end of
     * the object.
     *
     * @param isFirst whether the object's opening brace is next, and not a comma
     */
    public @Nullable String nextName(boolean isFirst) {
        Name expected = previous.successor;
        if (expected != null && expected.isFirst == isFirst && text.skip(expected.written)) {
            previous = expected;
            return expected.text;
        }
        if (isFirst ? !enter('{') : !goesOn('}')) {
            if (isFirst) {
                throw unexpected("an operation object");
            }
            return null;
        }
        boolean isSpaced = text.peek() == ' ';
        if (isFirst && enter('}')) {
            return null;
        }
        if (text.skipBlanks() != '"') {
            throw unexpected("a name");
        }
        String name = Strings.JSON.parse(text, recent);
        if (!enter(':')) {
            throw unexpected("':'");
        }
        Map<String, Name> names = isFirst ? firstNames : laterNames;
        Name known = names.get(name);
        if (known == null
                && names.size() < NAMES_MAX
                && name.chars().allMatch(c -> c >= ' ' && c != '"' && c != '\\')) {
            StringBuilder written = new StringBuilder(isFirst ? "{" : ",").append(isSpaced ? " \"" : "\"");
            known = new Name(
                    name,
                    written.append(name)
                            .append(text.peek() == ' ' ? "\": " : "\":")
                            .toString());
            names.put(name, known);
        }
        if (known != null) {
            previous.successor = known;
            previous = known;
        }
        return name;
    }

    private @Nullable Object object(long start) {
        Map<@Nullable Object, @Nullable Object> members = new LinkedHashMap<>();
        for (String name = nextName(true); name != null; name = nextName(false)) {
            int size = members.size();
            members.put(name, next());
            if (members.size() == size) {
                throw error(start, "an object with member \"" + EdnParser.printable(name) + "\" twice");
            }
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
        return new ParsedList(elements.toArray());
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

    private @Nullable Object literal(long start) {
        String word = text.word(recent);
        return switch (word) {
            case "" -> throw unexpected("a JSON value");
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
}
