package dev.ariadne.sim.text;

import com.google.common.base.Ascii;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens the message of a failed assertion, which may contain whole collections, to a few lines. A secret must be masked before it is cut, so the results must not reach a run. */
public final class Abbreviation {
    private static final int ELEMENTS_MAX = 8;
    private static final int ELEMENTS_FIRST = 3;
    private static final int ELEMENTS_LAST = 2;

    /** A collection up to this length is shown whole, however many elements it has. */
    private static final int COLLECTION_LENGTH_MAX = 120;

    private static final int LINE_LENGTH_MAX = 600;
    private static final int LINES_MAX = 16;
    private static final Pattern LONG_WORD = Pattern.compile("\\S{200,}");

    private Abbreviation() {}

    /**
     * Returns the lines of the text, without blank lines and {@link Secrets}. The middle of each long collection, word or line is replaced by dots, as is the middle of a
     * long text.
     */
    public static List<String> of(String text) {
        List<String> lines = new ArrayList<>();
        for (String line : collections(Secrets.mask(text)).lines().toList()) {
            if (!line.isBlank()) {
                String words = LONG_WORD
                        .matcher(line.stripTrailing())
                        .replaceAll(word -> Matcher.quoteReplacement(unmaskedMiddle(word.group(), 100)));
                lines.add(unmaskedMiddle(words, LINE_LENGTH_MAX));
            }
        }
        if (lines.size() > LINES_MAX) {
            int omitted = lines.size() - LINES_MAX + 1;
            lines.subList(LINES_MAX - 5, lines.size() - 4).clear();
            lines.add(LINES_MAX - 5, "... " + Quantities.count(omitted, "line") + " omitted ...");
        }
        return lines;
    }

    /** Returns whether {@link #of} omits more than white space. */
    public static boolean omitsSomething(String text) {
        return !String.join("", of(text))
                .replaceAll("\\s", "")
                .equals(Secrets.mask(text).replaceAll("\\s", ""));
    }

    /** Returns the text without its {@link Secrets}, or its beginning and its end if it is longer than the given length. */
    public static String middle(String text, int length) {
        return unmaskedMiddle(Secrets.mask(text), length);
    }

    /** Like {@link #middle}, but for a text that reaches a run. */
    public static String unmaskedMiddle(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, length * 2 / 3) + " ... " + text.substring(text.length() - length / 3);
    }

    /** Returns the text without its {@link Secrets}, or its beginning and three dots if it is longer than the given length. */
    public static String start(String text, int length) {
        return start(text, length, "...");
    }

    public static String start(String text, int length, String ellipsis) {
        return Ascii.truncate(Secrets.mask(text), length, ellipsis);
    }

    /** Like {@link #start}, but also omits all lines after the first. */
    public static String firstLine(String text, int length) {
        return start(Secrets.mask(text).replaceFirst("(?s)[\\r\\n].*", "..."), length);
    }

    /** Returns the text without its {@link Secrets}, with one space in place of each line break and each run of spaces. */
    public static String oneLine(String text) {
        return Secrets.mask(text).replaceAll("[\\s\\v]+", " ").strip();
    }

    /** An opening bracket, and the positions of the commas that belong to it. */
    private record Open(int at, char closer, List<Integer> commas) {}

    /** Puts each bracketed collection on one line, innermost first, and shortens it. */
    private static String collections(String text) {
        StringBuilder out = new StringBuilder();
        ArrayDeque<Open> open = new ArrayDeque<>();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            Open innermost = open.peek();
            if (c == '[' || c == '{') {
                open.push(new Open(out.length(), c == '[' ? ']' : '}', new ArrayList<>()));
            } else if (innermost != null && c == ',') {
                innermost.commas().add(out.length());
            } else if (innermost != null && c == innermost.closer()) {
                shorten(out, open.pop());
            }
            out.append(c);
        }
        return out.toString();
    }

    private static void shorten(StringBuilder out, Open bracket) {
        List<Integer> commas = bracket.commas();
        int elements = commas.size() + 1;
        if (elements > ELEMENTS_MAX && out.length() - bracket.at() > COLLECTION_LENGTH_MAX) {
            out.replace(
                    commas.get(ELEMENTS_FIRST - 1),
                    commas.get(commas.size() - ELEMENTS_LAST),
                    String.format(Locale.ROOT, ", ... %,d more ...", elements - ELEMENTS_FIRST - ELEMENTS_LAST));
        }
        if (elements > 1) {
            out.replace(bracket.at(), out.length(), out.substring(bracket.at()).replaceAll(",\\R\\s*", ", "));
        }
    }
}
