package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes a credential by its place in a text, such as {@code password=x}, a cookie or the user info of a URL. */
final class CredentialSyntax {
    /** The two patterns match the end of a name in snake case. */
    private static final String PASSWORD =
            "(pass(word|wd|phrase)|secret|authorization|cookie|credentials?|_pass|(^|_)pwd?"
                    + "|(api|access|account|app|auth|client|encryption|license|master|private|secret|service|signing|subscription)_?key)"
                    + "(_?(\\d|base|confirm(ation)?|hash|value))?";

    /** Such a name often labels a number that is evidence, such as a fencing token. */
    private static final String TOKEN =
            "token|session_?(id|key)?|sessid|(^|_)(auth|[cx]srf|jwt|pass|sid|sig|signature)";

    private static final Pattern NAME = Pattern.compile("(?:(?<password>" + PASSWORD + ")|" + TOKEN + ")$");
    private static final Pattern IN_NAME = Pattern.compile("(" + PASSWORD + "|" + TOKEN + "|key)s?(_|$)");
    private static final Pattern PASSWORD_IN_NAME = Pattern.compile(PASSWORD + "(_|$)");
    private static final Pattern WORD_BREAK = Pattern.compile("(?<=[a-z])(?=[A-Z])|\\W");

    /** The last three letters of each name above, and of "Bearer". Most words of a text fail this test, which is much cheaper than the patterns. */
    private static final BitSet ENDINGS = Splitter.on(' ')
            .splitToStream(
                    "ord swd pwd ase ret ion kie ial als ass key irm ash lue ken sid nid _id -id .id uth srf jwt sig ure rer")
            .mapToInt(ending -> endingOf(ending, ending.length()))
            .collect(BitSet::new, BitSet::set, BitSet::or);

    /** Follows a name in a header, a form, a multipart body, JSON, XML or a log. */
    private static final Pattern SEPARATOR = Pattern.compile(
            "]?=|\\\\*+[\"']\\s*+[:=]\\s*+|: ++|(?::| = )(?=\\\\*+[\"'])" + "|>|\\\\*+\"(?:\\r?\\n|\\\\r\\\\n){2}| ");

    private static final Pattern ATTRIBUTE = Pattern.compile(" [\\w:]++=");
    private static final CharMatcher TAG_END = CharMatcher.anyOf("<>\n");

    private static final String SCHEME = "(?i:(?:Bearer|Basic|Token|ApiKey|Negotiate|NTLM|DPoP|OAuth) ++)?";
    private static final Pattern VALUE = Pattern.compile("\\[?(?:\"" + SCHEME + "(?! )((?:\\\\.|[^\"\\\\\\n])++)"
            + "|(?:\\\\++\"|')" + SCHEME + "(?! )([^\"'\\\\\\n]++)"
            + "|" + SCHEME + "+(?![{=]|//)([^\\s\"'&;<>\\\\]*[^\\s\"'&;<>\\\\,.:)\\]}]))");

    /** Precedes a value that has neither quotes nor a scheme. */
    private static final Pattern BEFORE_BARE_VALUE = Pattern.compile("\\[?(?![{=]|//)");

    private static final int BARE_VALUE_GROUP = 3;

    /** A longer word at the start of a value is not a scheme. */
    private static final int SCHEME_LENGTH_MAX = "[Negotiate".length();

    /** Follows an unknown scheme in an Authorization header. It matches a token, or a list of parameters. */
    private static final Pattern AFTER_SCHEME =
            Pattern.compile(" ((?:=\\\\*+\"[^\"\\n]*+\"|, ?(?=\\w++=)|[^\\s\"'\\\\<>,\\]])++)");

    private static final Pattern ELEMENT = Pattern.compile("([^<\\n]++)</");
    private static final Pattern COOKIE =
            Pattern.compile("(?:\\[?\\\\*+\"?|\"?; *+)(?:(?i:path|domain|expires|max-age|samesite)=[^;\\\\\\n]*+"
                    + "|[\\w.-]++=\"?([^\\s;\"\\\\\\]]*+))");
    private static final Pattern USER_INFO =
            Pattern.compile("://(?:[^\\s/?#:\"']*+:(?!\\d*/)([^\\s?\"']+)|([^\\s/?#:\"']{16,}))@");
    private static final CharMatcher OUTSIDE_USER_INFO = CharMatcher.anyOf(" \t\n\u000b\f\r?\"'");
    private static final Pattern BASIC = Pattern.compile("Basic ((?:[A-Za-z\\d+/]{4})++(?:[A-Za-z\\d+/]{2,3})?)");

    /** Matches the constants, the placeholders of scripts, SQL and the shell, and a mask, which may have been cut. */
    private static final Pattern CONSTANT = Pattern.compile(
            "true|false|null|undefined|\\?|\\{\\w+}|\\$\\{[\\w.]+}?|\\$[A-Z_\\d]+|(\\*{3}[\\w.#-]*\\*{0,3}[. …]*)++([\\w.#-]*\\*{1,3})?");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+|0x\\p{XDigit}+");
    private static final Pattern PROSE_SEPARATOR = Pattern.compile(":? +");
    private static final Pattern PROSE = Pattern.compile("[A-Z]?[a-z]+|[\\d,.]+");

    private final String text;
    private final List<Span> found = new ArrayList<>();

    /** The position of the first {@link #TAG_END} after the last attribute. A new scan for each attribute would take quadratic time. */
    private int tagEnd;

    /** The last value without quotes. In {@code token=a,token=b}, it contains the later values, which need no scan because they end with it. */
    private Span bareValue = new Span(0, 0, false);

    private CredentialSyntax(String text) {
        this.text = text;
    }

    /** Returns the credentials in a request, a response or a URL, including the passwords of Basic authentication. */
    static List<String> valuesIn(String text) {
        List<String> values = new ArrayList<>();
        find(text).forEach(secret -> values.add(secret.in(text)));
        if (text.contains("Basic ")) {
            BASIC.matcher(text).results().forEach(basic -> {
                String login = new String(Base64.getDecoder().decode(basic.group(1)), UTF_8);
                values.add(login.substring(login.indexOf(':') + 1));
            });
        }
        return values;
    }

    /** Returns the credentials in a setting, a header or a saved value. They may be escaped for JSON. */
    static List<String> valuesIn(String name, String value) {
        List<String> values = valuesIn(value);
        if (mayBeName(name, 0, name.length())) {
            values.addAll(valuesIn('"' + name + "\":\"" + StrictJson.escape(value) + '"'));
        }
        return values;
    }

    /** Returns whether any word of a setting's name suggests a credential. */
    static boolean suggestsCredential(String name) {
        return IN_NAME.matcher(snakeCase(name)).find();
    }

    /** Returns whether any word of a setting's name suggests a password, which can be an ordinary word. */
    static boolean suggestsPassword(String name) {
        return PASSWORD_IN_NAME.matcher(snakeCase(name)).find();
    }

    /** Returns a name in lower case, with an underscore between its words. */
    static String snakeCase(String name) {
        return Ascii.toLowerCase(WORD_BREAK.matcher(name).replaceAll("_"));
    }

    /** @param mayBeProse whether the value may continue a sentence, as in "invalid token: expired" */
    record Span(int start, int end, boolean mayBeProse) {
        /** Returns the group of a match that has participated in it. */
        static Span of(MatchResult match) {
            int group = match.groupCount();
            while (match.start(group) < 0) {
                group--;
            }
            return new Span(match.start(group), match.end(group), false);
        }

        String in(String text) {
            return text.substring(start, end);
        }

        boolean matches(Pattern pattern, String text) {
            return pattern.matcher(text).region(start, end).matches();
        }
    }

    /** Returns the places of the credentials in a text, in their order. */
    static List<Span> find(String text) {
        return new CredentialSyntax(text).findAll();
    }

    private List<Span> findAll() {
        addUserInfos();
        int start = 0;
        for (int end = 0; end < text.length(); end++) {
            char next = text.charAt(end);
            if (!isInWord(next)) {
                if (mayBeName(text, start, end)) {
                    addValues(text.substring(start, end), end);
                }
                start = end + (next == '\\' ? 2 : 1); // an excerpt of traffic shows a line break as an escape
            }
        }
        found.removeIf(secret -> secret.matches(CONSTANT, text));
        found.sort((one, other) -> one.start - other.start);
        return found;
    }

    /** Searches each word only up to its last {@code @}. Otherwise, each URL of a long list would scan the rest of that list. */
    private void addUserInfos() {
        for (int at = text.lastIndexOf('@'); at >= 0; ) {
            int start = at;
            while (start > 0 && !OUTSIDE_USER_INFO.matches(text.charAt(start - 1))) {
                start--;
            }
            USER_INFO.matcher(text).region(start, at + 1).results().forEach(match -> found.add(Span.of(match)));
            at = text.lastIndexOf('@', start - 1);
        }
    }

    /** Tests the common characters first, because the scan calls this method for every character. */
    private static boolean isInWord(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-'
                || Character.isLetterOrDigit(c);
    }

    private static boolean mayBeName(String text, int start, int end) {
        int last = end > start && Character.isDigit(text.charAt(end - 1)) ? end - 1 : end;
        return (last - start >= 3 && ENDINGS.get(endingOf(text, last)))
                || (last - start >= 2 && text.regionMatches(true, last - 2, "pw", 0, 2));
    }

    /** Combines the three characters before a position, regardless of their case. */
    private static int endingOf(String text, int end) {
        return (text.charAt(end - 3) & 31) << 10 | (text.charAt(end - 2) & 31) << 5 | (text.charAt(end - 1) & 31);
    }

    /** Adds the value that follows a word, if that word names a credential. */
    private void addValues(String word, int wordEnd) {
        int start = separatorEnd(wordEnd);
        boolean isSpace = start == wordEnd + 1 && text.charAt(wordEnd) == ' ';
        if (start < 0 || isSpace != word.equalsIgnoreCase("Bearer")) {
            return;
        }
        Matcher name = NAME.matcher(isSpace ? "token" : snakeCase(word));
        if (!name.find() || (name.group().equals("cookie") && addCookies(start))) {
            return;
        }
        Span span = valueAt(start);
        if (span == null) {
            return;
        }
        if (name.group("password") != null || !span.matches(NUMBER, text)) {
            boolean mayBeProse = span.start == start
                    && PROSE_SEPARATOR.matcher(text).region(wordEnd, span.start).matches()
                    && span.matches(PROSE, text);
            found.add(new Span(span.start, span.end, mayBeProse));
        }
        Matcher rest = AFTER_SCHEME.matcher(text).region(span.end, text.length());
        if (name.group().equals("authorization") && span.start == start && rest.lookingAt()) {
            found.add(new Span(
                    rest.start(1), rest.end(1), PROSE.matcher(rest.group(1)).matches()));
        }
    }

    /** Returns the end of the separator after a word, or -1 if no separator follows. The attributes of an XML tag belong to the separator. */
    private int separatorEnd(int wordEnd) {
        if (ATTRIBUTE.matcher(text).region(wordEnd, text.length()).lookingAt()) {
            if (tagEnd < wordEnd) {
                int next = TAG_END.indexIn(text, wordEnd);
                tagEnd = next < 0 ? text.length() : next;
            }
            if (text.startsWith(">", tagEnd)) {
                return tagEnd + 1;
            }
        }
        Matcher separator = SEPARATOR.matcher(text).region(wordEnd, text.length());
        return separator.lookingAt() ? separator.end() : -1;
    }

    /** Adds the values of a list of cookies, and returns whether it has any. */
    private boolean addCookies(int listStart) {
        int before = found.size();
        Matcher pair = COOKIE.matcher(text);
        for (int start = listStart; pair.region(start, text.length()).lookingAt(); start = pair.end()) {
            if (pair.end(1) > pair.start(1)) {
                found.add(Span.of(pair));
            }
        }
        return found.size() > before;
    }

    /** Returns the value that follows a separator, or null if no value follows. */
    private @Nullable Span valueAt(int start) {
        if (text.charAt(start - 1) == '>') {
            Matcher element = ELEMENT.matcher(text).region(start, text.length());
            return element.lookingAt() ? Span.of(element) : null;
        } else if (start > bareValue.start && start + SCHEME_LENGTH_MAX < bareValue.end) {
            Matcher before = BEFORE_BARE_VALUE.matcher(text).region(start, text.length());
            return before.lookingAt() ? new Span(before.end(), bareValue.end, false) : null;
        }
        Matcher value = VALUE.matcher(text).region(start, text.length());
        if (!value.lookingAt()) {
            return null;
        }
        Span span = Span.of(value);
        bareValue = value.start(BARE_VALUE_GROUP) < 0 ? bareValue : span;
        return span;
    }
}
