package dev.ariadne.sim.text;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The values that {@link Secrets} has learned. It finds them in a text, even if they are escaped or an ellipsis has cut them. */
final class KnownValues {
    /** Each run can create new tokens, so the oldest values are forgotten. A form takes a few hundred bytes. */
    static final int FORMS_MAX = 40_000;

    private static final int LENGTH_MIN = 6;

    /** A URL in JSON has two levels of escapes, and a report that quotes the JSON adds a third. */
    private static final int ESCAPE_LEVELS_MAX = 3;

    /** A short word or number, such as the password "test", also occurs in texts that have nothing to do with it. */
    private static final Pattern COMMON = Pattern.compile("(?s).{0,5}|\\p{L}{0,8}|\\P{L}{0,8}");

    /** @param setting the name of the variable or property that has the value, or an empty string */
    record Value(String setting, String text) {}

    /** A place at which a value occurs. */
    record Match(int start, int end, Value value) {}

    private final Map<Value, Set<String>> recent = new LinkedHashMap<>();
    private int recentForms;
    private final Set<Value> permanent = new LinkedHashSet<>();
    private final Set<String> readable = new LinkedHashSet<>();
    private final Index heads = new Index(/* isReversed= */ false);

    /** Holds the reversed forms, whose beginnings are the ends of the forms. */
    private final Index tails = new Index(/* isReversed= */ true);

    /** Adds a value, or marks it as recently used. */
    synchronized void add(Value value, Supplier<Set<String>> forms) {
        if (permanent.contains(value)) {
            return;
        }
        Set<String> all = recent.remove(value);
        if (all == null) {
            all = forms.get();
            recentForms += all.size() + 1;
            index(value, all, !value.setting.isEmpty());
        }
        recent.put(value, all);
        while (recentForms > FORMS_MAX && recent.size() > 1) {
            Value oldest = recent.keySet().iterator().next();
            Set<String> forgotten = Objects.requireNonNull(recent.remove(oldest));
            recentForms -= forgotten.size() + 1;
            for (String form : forgotten) {
                heads.forms.remove(form, oldest);
                tails.forms.remove(reverse(form), oldest);
            }
        }
    }

    synchronized void addPermanently(Value value, Supplier<Set<String>> forms) {
        if (!permanent.contains(value)) {
            Set<String> known = recent.remove(value);
            recentForms -= known == null ? 0 : known.size() + 1;
            index(value, forms.get(), true);
            permanent.add(value);
        }
    }

    /** A form keeps the first setting that has it, unless a later setting is exactly that form. Its mask then has the name of that setting. */
    private void index(Value value, Set<String> forms, boolean isSetting) {
        for (String form : forms) {
            Value owner = heads.forms.get(form);
            boolean takesOver = owner == null
                    || (isSetting
                            && (owner.setting.isEmpty() || (form.equals(value.text) && !form.equals(owner.text))));
            if (takesOver && !COMMON.matcher(form).matches()) {
                heads.add(form, value);
                tails.add(reverse(form), value);
            }
        }
    }

    synchronized void keepReadable(String name) {
        readable.add(name);
    }

    /** Returns whether a value has been learned from its place, even if it is too common to be masked elsewhere. */
    synchronized boolean contains(String text) {
        return recent.containsKey(new Value("", text));
    }

    synchronized List<Match> find(String text) {
        List<Match> found = heads.forms.isEmpty() ? new ArrayList<>() : find(text, ESCAPE_LEVELS_MAX);
        found.removeIf(match -> isReadable(text.substring(match.start, match.end)));
        return found;
    }

    private List<Match> find(String text, int levels) {
        List<Match> found = heads.find(text);
        if (text.contains("...") || text.indexOf('…') >= 0 || text.indexOf('"') >= 0) {
            for (Match tail : tails.find(reverse(text))) {
                found.add(new Match(text.length() - tail.end, text.length() - tail.start, tail.value));
            }
        }
        if (levels > 0 && Unescaped.mayHaveEscapes(text)) {
            Unescaped plain = new Unescaped(text);
            if (plain.text.length() < text.length()) {
                for (Match match : find(plain.text, levels - 1)) {
                    found.add(new Match(plain.originOf(match.start), plain.originOf(match.end), match.value));
                }
            }
        }
        return found;
    }

    /** A readable name that ends with a hyphen begins the IDs of operations, which a service may use as its sessions. */
    private boolean isReadable(String value) {
        int hyphen = value.lastIndexOf('-');
        return (readable.contains(value.substring(0, hyphen + 1))
                        && value.substring(hyphen + 1).matches("\\d+"))
                || readable.stream().anyMatch(name -> name.contains(value));
    }

    private static String reverse(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    /** Finds forms, and the beginnings of forms that have been cut. */
    private static final class Index {
        private static final String GAP = " ... ";

        /** Thousands of tokens can have the same beginning. Such tokens are long, so a few of their characters reveal little. */
        private static final int CANDIDATES_MAX = 20;

        /** A table for hashes of this length fits in a processor's cache. */
        private static final int HASH_BITS = 21;

        final TreeMap<String, Value> forms = new TreeMap<>();

        /** Has two bits for the hashes of each form's first characters, so that most positions of a text need no search. The quick compiler would not inline the calls of a {@code BitSet}. */
        private final long[] beginnings = new long[(1 << HASH_BITS) / Long.SIZE];

        private final boolean isReversed;
        private int lengthMax;

        Index(boolean isReversed) {
            this.isReversed = isReversed;
        }

        void add(String form, Value value) {
            forms.put(form, value);
            long last = 0;
            for (int i = 0; i < LENGTH_MIN; i++) {
                last = roll(last, form.charAt(i));
            }
            setBeginning(hash(last));
            setBeginning(hash(~last));
            lengthMax = Math.max(lengthMax, form.length());
        }

        List<Match> find(String text) {
            List<Match> found = new ArrayList<>();
            long last = 0;
            for (int start = 1 - LENGTH_MIN; start + LENGTH_MIN <= text.length(); start++) {
                last = roll(last, text.charAt(start + LENGTH_MIN - 1));
                if (start >= 0 && isBeginning(hash(last)) && isBeginning(hash(~last))) {
                    String rest = text.substring(start, Math.min(text.length(), start + lengthMax));
                    String match = longestBeginning(rest);
                    while (match.length() >= LENGTH_MIN && !forms.containsKey(match) && !isCut(text, start, match)) {
                        match = match.substring(0, match.length() - 1);
                    }
                    if (match.length() >= LENGTH_MIN && !isOrdinaryBeginning(match)) {
                        found.add(new Match(
                                start, start + match.length(), formOf(match).getValue()));
                    }
                }
            }
            for (int gap = text.indexOf(GAP); gap >= 0; gap = text.indexOf(GAP, gap + 1)) {
                findAround(gap, text, found);
            }
            return found;
        }

        private Map.Entry<String, Value> formOf(String beginning) {
            return Objects.requireNonNull(forms.ceilingEntry(beginning));
        }

        /** The first words of a URL or of a sentence are no secret, even if a setting begins with them. */
        private boolean isOrdinaryBeginning(String match) {
            Map.Entry<String, Value> form = formOf(match);
            String setting = form.getValue().setting;
            return !setting.isEmpty()
                    && !form.getKey().equals(match)
                    && SecretForms.hasFields(form.getKey())
                    && match.matches(".*\\p{L}{4}.*")
                    && OrdinaryValues.isOrdinary(isReversed ? reverse(match) : match)
                    && !CredentialSyntax.suggestsCredential(setting);
        }

        /** Finds a value whose middle is omitted, and whose beginning is too short to be recognized without its end. */
        private void findAround(int gap, String text, List<Match> found) {
            int after = gap + GAP.length();
            for (int head = LENGTH_MIN / 2; head < LENGTH_MIN && head <= gap; head++) {
                String beginning = text.substring(gap - head, gap);
                for (Map.Entry<String, Value> each : Iterables.limit(
                        forms.subMap(beginning, beginning + '\uffff').entrySet(), CANDIDATES_MAX)) {
                    String form = each.getKey();
                    for (int tail = form.length() - head; head + tail >= LENGTH_MIN; tail--) {
                        if (text.regionMatches(after, form, form.length() - tail, tail)) {
                            found.add(new Match(gap - head, gap, each.getValue()));
                            found.add(new Match(after, after + tail, each.getValue()));
                        }
                    }
                }
            }
        }

        private String longestBeginning(String text) {
            String below = common(text, forms.floorKey(text));
            String above = common(text, forms.ceilingKey(text));
            return below.length() > above.length() ? below : above;
        }

        private static String common(String text, @Nullable String form) {
            return Strings.commonPrefix(text, Objects.requireNonNullElse(form, ""));
        }

        /** The quote ends the excerpt of one read from a socket. It also ends ordinary words, which have no digits. */
        private static boolean isCut(String text, int start, String match) {
            int end = start + match.length();
            return text.startsWith("...", end)
                    || text.startsWith(" ...", end)
                    || text.startsWith("…", end)
                    || (text.startsWith("\"", end) && match.length() > 8 && match.matches(".*\\d.*"));
        }

        /** Adds a character to the last {@link #LENGTH_MIN} characters, of which each has one byte. */
        private static long roll(long last, char next) {
            return ((last << 8) | (next & 0xff)) & ((1L << (8 * LENGTH_MIN)) - 1);
        }

        private void setBeginning(int hash) {
            beginnings[hash >>> 6] |= 1L << hash;
        }

        private boolean isBeginning(int hash) {
            return (beginnings[hash >>> 6] & (1L << hash)) != 0;
        }

        private static int hash(long last) {
            return (int) ((last * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - HASH_BITS));
        }
    }
}
