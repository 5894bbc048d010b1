package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The credentials that {@link Secrets} has learned. It finds them in a text, even if they are escaped or an ellipsis has cut them. */
final class KnownValues {
    /** Each run can create new tokens, so the oldest values are forgotten. A value takes up to a few kilobytes. */
    private static final int VALUES_MAX = 20_000;

    private static final int LENGTH_MIN = 6;

    /** A short word or number, such as the password "test", also occurs in texts that have nothing to do with it. */
    private static final Pattern COMMON = Pattern.compile("(?s).{0,5}|\\p{L}{0,8}|\\P{L}{0,8}");

    private static final Pattern PLAIN = Pattern.compile("[\\w.-]*");
    private static final Pattern URL_ENCODED = Pattern.compile("(?:[^%]|%\\p{XDigit}{2})*+");

    private final Set<String> recent = new LinkedHashSet<>();
    private final Set<String> pinned = new LinkedHashSet<>();
    private final Set<String> readable = new LinkedHashSet<>();
    private final Index heads = new Index();

    /** Holds the reversed values, whose beginnings are the ends of the values. */
    private final Index tails = new Index();

    /** Adds a value, which may be escaped for a URL or for JSON, in all its forms. */
    synchronized void add(String value) {
        addForm(value);
        if (!PLAIN.matcher(value).matches()) {
            addEscaped(value);
            StrictJson.parse('"' + value + '"').ifPresent(json -> addEscaped(json.getAsString()));
            if (URL_ENCODED.matcher(value).matches()) {
                addEscaped(URLDecoder.decode(value, UTF_8));
            }
        }
    }

    private void addEscaped(String value) {
        addForm(value);
        addForm(StrictJson.escape(value));
        addForm(URLEncoder.encode(value, UTF_8));
        addForm(URLEncoder.encode(value, UTF_8).replace("+", "%20"));
        addForm(new String(value.getBytes(UTF_8), ISO_8859_1).replaceAll("[^ -~]", ".")); // in an excerpt of traffic
    }

    private void addForm(String form) {
        if (pinned.contains(form)) {
            return;
        }
        if (!recent.remove(form) && !COMMON.matcher(form).matches()) {
            heads.add(form);
            tails.add(reverse(form));
        }
        recent.add(form);
        if (recent.size() > VALUES_MAX) {
            String oldest = recent.iterator().next();
            recent.remove(oldest);
            heads.values.remove(oldest);
            tails.values.remove(reverse(oldest));
        }
    }

    /** Keeps all current values permanently. */
    synchronized void pin() {
        pinned.addAll(recent);
        recent.clear();
    }

    synchronized void keepReadable(String name) {
        readable.add(name);
    }

    synchronized boolean contains(String value) {
        return recent.contains(value) || pinned.contains(value);
    }

    synchronized String mask(String text) {
        if (heads.values.isEmpty()) {
            return text;
        }
        BitSet hidden = new BitSet();
        heads.find(text, (start, end) -> hide(text, start, end, hidden));
        tails.find(reverse(text), (start, end) -> hide(text, text.length() - end, text.length() - start, hidden));
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(end)) {
            masked.append(text, end, start).append(Secrets.MASK);
            end = hidden.nextClearBit(start);
        }
        return masked.append(text, end, text.length()).toString();
    }

    /** A readable name that ends with a hyphen begins the IDs of operations, which a service may use as its sessions. */
    private void hide(String text, int start, int end, BitSet hidden) {
        String value = text.substring(start, end);
        if (!readable.contains(value.replaceFirst("-\\d+$", "-"))
                && readable.stream().noneMatch(name -> name.contains(value))) {
            hidden.set(start, end);
        }
    }

    private static String reverse(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    /** Finds values, and the beginnings of values that have been cut. */
    private static final class Index {
        final TreeSet<String> values = new TreeSet<>();

        /** Has a bit for the hash of each value's first characters, so that most positions of a text need no search. */
        private final BitSet beginnings = new BitSet();

        private int lengthMax;

        void add(String value) {
            if (value.length() >= LENGTH_MIN) {
                values.add(value);
                beginnings.set(value.chars().limit(LENGTH_MIN).reduce(0, Index::roll));
                lengthMax = Math.max(lengthMax, value.length());
            }
        }

        void find(String text, BiConsumer<Integer, Integer> found) {
            int hash = 0;
            for (int start = 1 - LENGTH_MIN; start + LENGTH_MIN <= text.length(); start++) {
                hash = roll(hash, text.charAt(start + LENGTH_MIN - 1));
                if (start >= 0 && beginnings.get(hash)) {
                    String rest = text.substring(start, Math.min(text.length(), start + lengthMax));
                    String match = longestBeginning(rest);
                    while (match.length() >= LENGTH_MIN && !values.contains(match) && !isCut(text, start, match)) {
                        match = match.substring(0, match.length() - 1);
                    }
                    if (match.length() >= LENGTH_MIN) {
                        found.accept(start, start + match.length());
                    }
                }
            }
        }

        private String longestBeginning(String text) {
            String below = common(text, values.floor(text));
            String above = common(text, values.ceiling(text));
            return below.length() > above.length() ? below : above;
        }

        private static String common(String text, @Nullable String value) {
            return Strings.commonPrefix(text, Objects.requireNonNullElse(value, ""));
        }

        /** The quote ends the excerpt of one read from a socket. It also ends ordinary words, which have no digits. */
        private static boolean isCut(String text, int start, String match) {
            int end = start + match.length();
            return text.startsWith("...", end)
                    || text.startsWith(" ...", end)
                    || text.startsWith("…", end)
                    || (text.startsWith("\"", end) && match.length() > 8 && match.matches(".*\\d.*"));
        }

        /** Adds a character to the hash of the last {@link #LENGTH_MIN} characters. */
        private static int roll(int hash, int next) {
            return ((hash << 4) ^ next) & 0xffffff;
        }
    }
}
