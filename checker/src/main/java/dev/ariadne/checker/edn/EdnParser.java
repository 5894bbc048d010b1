package dev.ariadne.checker.edn;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A streaming parser for EDN. Malformed input causes an {@link EdnException}.
 *
 * <p>{@code nil} becomes null. Integers become {@code Long}, or {@code BigInteger} if they do not fit. Other numbers
 * become {@code Double}, {@code BigDecimal} (with the suffix {@code M}, or if a double would round them) or {@link Ratio}. Vectors and lists both become
 * {@code List}, because EDN considers them equal. Maps and sets keep their order, and metadata is dropped. All
 * collections are unmodifiable.
 */
public final class EdnParser {
    private static final String NAME = "[\\p{L}0-9.*+!_?$%&=<>'#:-]+";
    private static final Pattern SYMBOL = Pattern.compile("/|(?![+-]?[0-9]|[:#'])" + NAME + "(/" + NAME + ")?");
    static final Pattern KEYWORD = Pattern.compile("(?!:)" + NAME + "(/" + NAME + ")?");
    private static final int DEPTH_MAX = 256;

    /** The maximum number of input characters to quote in a message. */
    private static final int EXCERPT = 80;

    /** Lists up to this length, such as pairs of a key and a value, are deduplicated. Longer ones cost too much time. */
    private static final int SHORT = 2;

    private final TextSource text;
    private final ValueCache recent = new ValueCache();

    /** A stack with the elements of all collections that have not been closed yet. */
    private @Nullable Object[] pending = new Object[16];

    private int pendingCount;

    /** The current nesting depth. Invariant: depth ≤ DEPTH_MAX. */
    private int depth;

    /** Creates a parser that starts at the current position of {@code text}. */
    public EdnParser(TextSource text) {
        this.text = text;
    }

    /** Creates a parser for a string. {@code source} is its name in error messages. */
    public EdnParser(String source, String text) {
        this(TextSource.of(source, text));
    }

    /** Parses a string that contains exactly one value. */
    public static @Nullable Object parseOne(String source, String text) {
        EdnParser parser = new EdnParser(source, text);
        Object value = parser.next();
        parser.expectEnd();
        return value;
    }

    /** Consumes and returns the opening bracket of a vector or list. Returns 0 if something else comes next. */
    public char enterSequence() {
        int c = skipBlank();
        return c == '[' || c == '(' ? text.take() : 0;
    }

    /** Consumes the opening brace of a map, and returns whether there was one. */
    public boolean enterMap() {
        if (skipBlank() != '{') {
            return false;
        }
        text.skip();
        return true;
    }

    /** Returns whether a form follows, as opposed to a closing bracket or the end of the input. */
    public boolean hasNext() {
        return !isClosing(skipBlank());
    }

    private static boolean isClosing(int c) {
        return c == TextSource.END || c == ')' || c == ']' || c == '}';
    }

    /**
     * Consumes the closing bracket that matches {@code open}, the opening bracket at position {@code opened}. Call it
     * after {@link #hasNext} returns false.
     */
    public void leave(char open, long opened) {
        int c = text.peek();
        if (c == TextSource.END) {
            throw error(opened, "'" + open + "' is never closed");
        }
        char close = open == '(' ? ')' : open == '[' ? ']' : '}';
        if (c != close) {
            throw error(text.position(), "expected '" + close + "', found '" + (char) c + "'");
        }
        text.skip();
    }

    /** Throws unless the input has ended. */
    public void expectEnd() {
        int c = skipBlank();
        if (c != TextSource.END) {
            throw error(text.position(), "expected the end, found '" + printable((char) c) + "'");
        }
    }

    /** Returns the position of the next form, for {@link #error}. */
    public long position() {
        skipBlank();
        return text.position();
    }

    /** Returns an error that points at {@code position}. */
    public EdnException error(long position, String cause) {
        return text.error(position, cause);
    }

    /** Parses the next form. */
    public @Nullable Object next() {
        return form(skipBlank());
    }

    /** Parses the form whose first character is next. */
    private @Nullable Object form(int first) {
        descend();
        long start = text.position();
        Object value = switch (first) {
            case TextSource.END -> throw error(start, "expected a value, found the end");
            case ')', ']', '}' -> throw error(start, "expected a value, found '" + text.take() + "'");
            case '[', '(' -> list(rest(text.take(), start));
            case '{' -> map(rest(text.take(), start), start);
            case '"' -> Strings.EDN.parse(text, recent);
            case ':' -> keyword(start);
            case '\\' -> character(start);
            case '#' -> dispatch(start);
            case '^' -> afterMetadata();
            default -> atom();
        };
        depth--;
        return value;
    }

    private void descend() {
        if (++depth > DEPTH_MAX) {
            throw error(text.position(), "nested deeper than " + DEPTH_MAX);
        }
    }

    /** Skips blanks, comments and discarded forms, and returns the next character. */
    private int skipBlank() {
        int c = text.skipSeparators();
        return c > ' ' && c != ';' && c != '#' && c < 0x80 ? c : skipOtherBlanks();
    }

    private int skipOtherBlanks() {
        while (true) {
            int c = text.peek();
            if (c == ';') {
                text.skipToLineEnd();
            } else if (c == '#' && text.ahead(1) == '_') {
                text.skip();
                text.skip();
                descend();
                next();
                depth--;
            } else if (isBlank(c)) {
                text.take();
            } else {
                return c;
            }
        }
    }

    /** Parses the elements up to the bracket that closes {@code open}. */
    private @Nullable Object[] rest(char open, long opened) {
        int from = pendingCount;
        while (true) {
            // Most elements of a long list are integers, so they take a short cut.
            int c = text.skipSeparators();
            long integer = c >= '0' && c <= '9' ? text.integer() : TextSource.NO_INTEGER;
            Object element;
            if (integer != TextSource.NO_INTEGER) {
                element = recent.number(integer);
            } else if (hasNext()) {
                element = form(text.peek());
            } else {
                break;
            }
            if (pendingCount == pending.length) {
                pending = Arrays.copyOf(pending, 2 * pendingCount);
            }
            pending[pendingCount++] = element;
        }
        leave(open, opened);
        @Nullable Object[] elements = new Object[pendingCount - from];
        System.arraycopy(pending, from, elements, 0, elements.length);
        pendingCount = from;
        return elements;
    }

    private List<@Nullable Object> list(@Nullable Object[] elements) {
        List<@Nullable Object> list = new ParsedList(elements);
        return elements.length > SHORT ? list : recent.same(list);
    }

    private Map<@Nullable Object, @Nullable Object> map(@Nullable Object[] flat, long start) {
        if (flat.length % 2 != 0) {
            throw error(start, "a map with a key that has no value");
        }
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < flat.length; i += 2) {
            if (map.containsKey(flat[i])) {
                throw error(start, "a map with key " + EdnWriter.excerpt(flat[i]) + " twice");
            }
            map.put(flat[i], flat[i + 1]);
        }
        return Collections.unmodifiableMap(map);
    }

    /**
     * Parses a form that begins with {@code #}: a set, an infinity or NaN, a namespaced map, metadata or a tagged
     * value.
     */
    private @Nullable Object dispatch(long start) {
        text.skip();
        switch (text.peek()) {
            case '{' -> {
                return set(rest(text.take(), start), start);
            }
            case '#' -> {
                return symbolicNumber(start);
            }
            case '^' -> {
                return afterMetadata();
            }
            default -> {
                String tag = text.word(recent);
                if (tag.startsWith(":")) {
                    return namespaced(tag.substring(1), start);
                }
                if (!SYMBOL.matcher(tag).matches()) {
                    throw error(start, "'#" + printable(tag) + "' is not a valid tag");
                }
                return new Tagged(tag, next());
            }
        }
    }

    private Set<@Nullable Object> set(@Nullable Object[] elements, long start) {
        Set<@Nullable Object> set = new LinkedHashSet<>(Arrays.asList(elements));
        if (set.size() != elements.length) {
            throw error(start, "a set with a duplicate element");
        }
        return Collections.unmodifiableSet(set);
    }

    private Double symbolicNumber(long start) {
        String name = text.word(recent);
        return switch (name) {
            case "#Inf" -> Double.POSITIVE_INFINITY;
            case "#-Inf" -> Double.NEGATIVE_INFINITY;
            case "#NaN" -> Double.NaN;
            default -> throw error(start, "'#" + printable(name) + "' is not one of ##Inf, ##-Inf, ##NaN");
        };
    }

    /**
     * Parses a namespaced map. A key without a namespace gets the map's namespace. A key with the namespace {@code _}
     * gets no namespace.
     */
    private Map<@Nullable Object, @Nullable Object> namespaced(String namespace, long start) {
        if (!KEYWORD.matcher(namespace).matches() || text.peek() != '{') {
            throw error(start, "'#:" + printable(namespace) + "' is not followed by a map");
        }
        @Nullable Object[] flat = rest(text.take(), start);
        for (int i = 0; i < flat.length; i += 2) {
            if (flat[i] instanceof Keyword keyword) {
                flat[i] = new Keyword(qualified(namespace, keyword.name()));
            } else if (flat[i] instanceof Symbol symbol) {
                flat[i] = new Symbol(qualified(namespace, symbol.name()));
            }
        }
        return map(flat, start);
    }

    private static String qualified(String namespace, String name) {
        if (name.startsWith("_/")) {
            return name.substring(2);
        }
        return name.contains("/") ? name : namespace + "/" + name;
    }

    private @Nullable Object afterMetadata() {
        text.skip();
        next();
        return next();
    }

    private Character character(long start) {
        text.skip();
        int first = text.peek();
        if (first == TextSource.END || isBlank(first)) {
            throw error(start, "a character is missing after '\\'");
        }
        String name = text.take() + text.word(recent);
        if (name.length() == 1) {
            return name.charAt(0);
        }
        return switch (name) {
            case "newline" -> '\n';
            case "return" -> '\r';
            case "space" -> ' ';
            case "tab" -> '\t';
            case "formfeed" -> '\f';
            case "backspace" -> '\b';
            default -> {
                if (!name.startsWith("u")) {
                    throw error(start, "'\\" + printable(name) + "' is not a valid EDN character");
                }
                yield Strings.unicode(text, start, name.substring(1));
            }
        };
    }

    /** Parses a number, symbol, nil, true or false. */
    private @Nullable Object atom() {
        long integer = text.integer();
        if (integer != TextSource.NO_INTEGER) {
            return recent.number(integer);
        }
        long start = text.position();
        String word = text.word(recent);
        return switch (word) {
            case "nil" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> numberOrSymbol(word, start);
        };
    }

    private Keyword keyword(long start) {
        text.skip();
        Keyword keyword = text.keyword(recent);
        if (keyword == null) {
            throw error(start, "':" + printable(text.word(recent)) + "' is not a valid EDN value");
        }
        return keyword;
    }

    private Object numberOrSymbol(String word, long start) {
        Object number = Numbers.edn(word);
        if (number != null) {
            return number;
        }
        if (SYMBOL.matcher(word).matches()) {
            return new Symbol(word);
        }
        throw error(start, "'" + printable(word) + "' is not a valid EDN value");
    }

    private static boolean isBlank(int c) {
        return c == ',' || Character.isWhitespace(c);
    }

    static String printable(char c) {
        return printable(String.valueOf(c));
    }

    /** Shortens text and escapes its control characters, for a one-line message. */
    static String printable(String text) {
        String start = text.length() <= EXCERPT ? text : text.substring(0, EXCERPT) + "…";
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < start.length(); i++) {
            char c = start.charAt(i);
            boolean plain = !Character.isISOControl(c) && c != '\u2028' && c != '\u2029' && !Character.isSurrogate(c);
            out.append(plain ? String.valueOf(c) : String.format("\\u%04x", (int) c));
        }
        return out.toString();
    }
}
