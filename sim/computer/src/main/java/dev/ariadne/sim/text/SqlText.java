package dev.ariadne.sim.text;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Shortens SQL for a report. It omits the least informative parts first, so that the verb, the table and the condition remain. */
public final class SqlText {
    /** A statement may exceed the requested length up to this one, if it would otherwise lose a part of its condition. */
    private static final int CONDITION_LENGTH_MAX = 300;

    /** A shorter list, such as {@code count(*)}, is worth its space. */
    private static final int SHORT_LIST_LENGTH = 24;

    /** A UUID fits with its quotation marks. */
    private static final int LITERAL_LENGTH_MAX = 42;

    private static final String DOTS = "...";
    private static final Pattern LINE_BREAK = Pattern.compile(" *+\\p{Cntrl}[ \\p{Cntrl}]*+");

    private static final Pattern STATEMENT = Pattern.compile("""
            (?isx) \\s* (?:begin;\\s*)? (?>/\\*.*?\\*/\\s*)*
            (?: (?:select|with)\\s.*\\sfrom\\s | (?:insert|merge)\\s+(?:\\w+\\s+)?into\\s | update\\s.*\\sset\\s | delete\\s+from\\s )""");

    /** The repetitions are possessive, so that long literals do not overflow the stack. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)(?<comment>--\\s[^\\n]*+|/\\*.*?\\*/)|'(?:[^']++|'')*+'|\"[^\"]*+\"|`[^`]*+`|[\\p{L}\\w$]++|\\S");

    private static final ImmutableSet<String> AFTER_LIST =
            ImmutableSet.of("from", "where", "returning", "union", "on", ";");
    private static final ImmutableSet<String> AFTER_TABLES =
            ImmutableSet.of("where", "set", "group", "order", "limit", "offset", "fetch", "for", "union", "when", ";");
    private static final ImmutableSet<String> JOINS =
            ImmutableSet.of("join", "left", "right", "inner", "full", "cross");

    private static final class Token {
        final String word;
        final String space;

        /** The number of enclosing parentheses. A parenthesis does not enclose itself. */
        final int depth;

        String text;
        boolean isOmitted;

        Token(String text, String space, int depth) {
            this.text = text;
            this.space = space;
            this.depth = depth;
            word = text.toLowerCase(Locale.ROOT);
        }
    }

    /** A step omits something at or after the token with the given index, if that token begins its kind of part. */
    private interface Step {
        void apply(int index);
    }

    private final List<Token> tokens = new ArrayList<>();
    private final int lengthMax;

    /** The length of the current text. It counts a space before each omission, so it can be slightly too high. */
    private int length;

    private SqlText(String sql, int lengthMax) {
        this.lengthMax = lengthMax;
        int depth = 0;
        int end = 0;
        for (Matcher found = TOKEN.matcher(sql); found.find(); ) {
            if (found.group("comment") == null) {
                String text = found.group();
                depth -= text.equals(")") ? 1 : 0;
                Token token = new Token(text, found.start() > end && end > 0 ? " " : "", depth);
                tokens.add(token);
                length += token.space.length() + text.length();
                depth += text.equals("(") ? 1 : 0;
                end = found.end();
            }
        }
    }

    /** Returns whether a text begins like a statement that reads or writes a table. */
    public static boolean isStatement(String text) {
        return STATEMENT.matcher(text).lookingAt();
    }

    /** Returns one or more statements on one line. Dots replace as many parts as the length requires. */
    public static String shorten(String sql, int length) {
        String masked = Secrets.mask(sql);
        String text = masked.length() <= length ? masked : new SqlText(masked, length).shorten();
        String line = LINE_BREAK.matcher(text).replaceAll(" ").strip();
        boolean mayExceed = line.length() > length && isStatement(line);
        return Abbreviation.middle(line, mayExceed ? Math.max(length, CONDITION_LENGTH_MAX) : length);
    }

    private String shorten() {
        List<Step> steps = List.of(
                this::omitColumns,
                this::shortenLiteral,
                this::omitJoinCondition,
                this::omitValues,
                this::omitLaterJoins,
                this::omitCommonTable);
        for (Step step : steps) {
            for (int i = 0; i < tokens.size() && length > lengthMax; i++) {
                if (!tokens.get(i).isOmitted) {
                    step.apply(i);
                }
            }
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (!token.isOmitted || !isOmitted(i - 1)) {
                text.append(token.space).append(token.isOmitted ? DOTS : token.text);
            }
        }
        return text.toString();
    }

    private void omitColumns(int index) {
        if (is(index, "select") || is(index, "returning")) {
            omitIfLong(index + (is(index + 1, "distinct") ? 2 : 1), endOf(index, AFTER_LIST));
        } else if (is(index, "into")) {
            int open = endOf(index, ImmutableSet.of("(", "values", "select", "set", "using", "from", ";"));
            if (is(open, "(") && !is(open + 1, "select")) {
                omitIfLong(open + 1, closing(open));
            }
        }
    }

    private void shortenLiteral(int index) {
        String text = tokens.get(index).text;
        if (text.startsWith("'") && text.length() > LITERAL_LENGTH_MAX) {
            String start = text.substring(0, SHORT_LIST_LENGTH).replaceFirst("(?<=.)'+$", "") + DOTS + "'";
            length += start.length() - text.length();
            tokens.get(index).text = start;
        }
    }

    private void omitJoinCondition(int index) {
        if (is(index, "join")) {
            int end = Math.min(endOf(index, AFTER_TABLES), endOf(index, JOINS));
            int on = endOf(index, ImmutableSet.of("on"));
            omit(on + 1, end);
        }
    }

    /** Omits assignments, values and the elements of IN. */
    private void omitValues(int index) {
        if (is(index, "set")) {
            omitElements(index + 1, endOf(index, AFTER_LIST));
        } else if ((is(index, "values") || is(index, "in")) && is(index + 1, "(") && !is(index + 2, "select")) {
            int close = closing(index + 1);
            if (is(index, "values") && is(close + 1, ",")) {
                omit(close + 2, endOf(index, AFTER_LIST));
            }
            omitElements(index + 2, close);
        }
    }

    /** Omits elements from the middle of a list outwards, because its key is usually the first or the last one. Those two remain. */
    private void omitElements(int from, int to) {
        List<Integer> bounds = new ArrayList<>(List.of(from - 1));
        IntStream.range(from, to)
                .filter(i -> is(i, ",") && tokens.get(i).depth == tokens.get(from).depth)
                .forEach(bounds::add);
        bounds.add(to);
        int elements = bounds.size() - 1;
        int left = elements / 2;
        int right = left;
        while (length > lengthMax && right - left < elements - 2) {
            if (left - 1 >= elements - right) {
                omit(bounds.get(left - 1) + 1, bounds.get(left) + (left < right ? 1 : 0));
                left--;
            } else {
                omit(bounds.get(right) + (left < right ? 0 : 1), bounds.get(right + 1));
                right++;
            }
        }
    }

    private void omitLaterJoins(int index) {
        if (is(index, "join")) {
            omit(endOf(index, ImmutableSet.of("on")) + 1, endOf(index, AFTER_TABLES));
        }
    }

    private void omitCommonTable(int index) {
        if (is(index, "as") && is(index + 1, "(") && is(index + 2, "select")) {
            omit(index + 2, closing(index + 1));
        }
    }

    /** Returns the index of the next of the given words at the same depth, or else the end of the enclosing parentheses or of the text. */
    private int endOf(int index, Set<String> words) {
        int depth = tokens.get(index).depth;
        int end = index + 1;
        while (end < tokens.size()
                && tokens.get(end).depth >= depth
                && !(tokens.get(end).depth == depth && words.contains(tokens.get(end).word) && !is(end - 1, "."))) {
            end++;
        }
        return end;
    }

    private int closing(int open) {
        return endOf(open, ImmutableSet.of(")"));
    }

    private boolean is(int index, String word) {
        return index < tokens.size() && tokens.get(index).word.equals(word);
    }

    private boolean isOmitted(int index) {
        return index >= 0 && index < tokens.size() && tokens.get(index).isOmitted;
    }

    private void omitIfLong(int from, int to) {
        if (IntStream.range(from, to).map(i -> tokens.get(i).text.length()).sum() > SHORT_LIST_LENGTH) {
            omit(from, to);
        }
    }

    private void omit(int from, int to) {
        for (int i = from; i < to; i++) {
            Token token = tokens.get(i);
            if (!token.isOmitted) {
                int addedGaps = 1 - (isOmitted(i - 1) ? 1 : 0) - (isOmitted(i + 1) ? 1 : 0);
                length += addedGaps * (DOTS.length() + 1) - token.space.length() - token.text.length();
                token.isOmitted = true;
            }
        }
    }
}
