package dev.ariadne.sim.text;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the values of settings that reports may show. A value that this class does not recognize is only masked, so an omission is harmless. */
final class OrdinaryValues {
    static final int LONG_MIN = 8;

    /** More words than fit in this length may be a passphrase. */
    private static final int PHRASE_MAX = 20;

    /** Sizes, timeouts and the numbers of CI jobs have up to eleven digits. */
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,11}");

    private static final Pattern PATH = Pattern.compile("([A-Za-z]:|~|\\.{1,2})?[/\\\\][\\p{L}\\d_. -]+([/\\\\:;]|$)");
    private static final Pattern BASE64 = Pattern.compile("/(?![A-Z]?[a-z]{3,}(/|$))[\\w+/-]+=*");
    private static final Pattern CLASS = Pattern.compile("([a-z][a-z\\d_]*+\\.){2,}+[A-Z][\\w$]*");
    private static final Pattern PHRASE = Pattern.compile("[\\p{L}\\d _,-]+");

    /** Matches the characters of a host, a class, a version, a relative path or a URL without a query. */
    private static final Pattern QUALIFIED = Pattern.compile("(?=.*([./\\\\]|:\\d))[\\p{L}\\d_,;.:/\\\\$+*-]+");

    private static final Pattern TOKEN = Pattern.compile("[\\p{L}\\d]+");
    private static final Pattern ABBREVIATION = Pattern.compile("[a-z\\d]{1,5}|[A-Z][a-z\\d]{0,4}|[A-Z\\d]{1,5}");

    /** Matches a package or a product whose name cannot be pronounced. */
    private static final Pattern NAME = Pattern.compile("[A-Z]?[a-z]{1,9}\\d{0,2}|[a-z]+4j\\d?");

    /** Matches a token in which a letter follows a digit. A name has at most one, whereas a key in short groups has several. */
    private static final Pattern MIXED = Pattern.compile(".*\\d\\p{L}.*");

    private static final Pattern WORD = Pattern.compile("\\p{Lu}?[\\p{L}&&\\P{Lu}]+|\\p{Lu}+(?!\\p{Ll})");

    /** Matches letters that are rare in words, and that most random strings contain. */
    private static final Pattern UNPRONOUNCEABLE = Pattern.compile(
            "(?i)^[b-df-hj-np-tv-xz]+$|[b-df-hj-np-tv-xz]{6}|.{16}"
                    + "|q[^ul]|[jv][^aeiouys]|z[^aeiouyz]|x[^aeiouycpt]|[^aeiounrs]q[^l]|[^aeiounbd]j|[^aeiouynrtz]z|[^aeiouyn]x");

    private OrdinaryValues() {}

    /** Returns whether a value is short, a path, a qualified name, or a few words. */
    static boolean isOrdinary(String value) {
        return value.length() < LONG_MIN
                || NUMBER.matcher(value).matches()
                || isPathOrClass(value)
                || (QUALIFIED.matcher(value).matches() && isReadable(value))
                || (value.length() <= PHRASE_MAX && PHRASE.matcher(value).matches() && isPhrase(value));
    }

    /** Returns whether a text has only words, abbreviations and numbers between its punctuation. */
    static boolean isReadable(String text) {
        return tokens(text).filter(MIXED.asMatchPredicate()).distinct().count() <= 1
                && tokens(text)
                        .allMatch(token -> NUMBER.matcher(token).matches()
                                || ABBREVIATION.matcher(token).matches()
                                || NAME.matcher(token).matches()
                                || 4 * lettersInWords(token) >= 3 * token.length());
    }

    /** A key in Base64 can also begin with a slash, but hardly with a folder such as {@code /tmp/}. */
    static boolean isPathOrClass(String value) {
        return CLASS.matcher(value).matches()
                || (PATH.matcher(value).lookingAt() && !BASE64.matcher(value).matches());
    }

    /** Each word may end with two digits, and one of the words may be an abbreviation. */
    private static boolean isPhrase(String value) {
        List<String> others = tokens(value)
                .map(token -> token.replaceFirst("\\d{1,2}$", ""))
                .filter(token -> lettersInWords(token) < token.length())
                .toList();
        return others.isEmpty()
                || (others.size() == 1 && ABBREVIATION.matcher(others.get(0)).matches());
    }

    private static Stream<String> tokens(String text) {
        return TOKEN.matcher(text).results().map(MatchResult::group);
    }

    /** Splits a token in camel case, and counts the letters of the parts that can be words. */
    private static int lettersInWords(String token) {
        return WORD.matcher(token)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.matches("(?s).{3,}|Id|Of|To|In|On|By|Is|My")
                        && !UNPRONOUNCEABLE.matcher(word).find())
                .mapToInt(String::length)
                .sum();
    }
}
