package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    private static final Pattern SEPARATOR =
            Pattern.compile("]?=|\\\\*+[\"']\\s*+[:=]\\s*+|: ++|(?::| = )(?=\\\\*+[\"'])"
                    + "|(?: [\\w:]++=[^<>\\n]*+)?>|\\\\*+\"(?:\\r?\\n|\\\\r\\\\n){2}| ");

    private static final String SCHEME = "(?i:(?:Bearer|Basic|Token|ApiKey|Negotiate|NTLM|DPoP|OAuth) ++)?";
    private static final Pattern VALUE = Pattern.compile("\\[?(?:\"" + SCHEME + "(?! )((?:\\\\.|[^\"\\\\\\n])++)"
            + "|(?:\\\\++\"|')" + SCHEME + "(?! )([^\"'\\\\\\n]++)"
            + "|" + SCHEME + "+(?![{=]|//)([^\\s\"'&;<>\\\\]*[^\\s\"'&;<>\\\\,.:)\\]}]))");
    /** Follows an unknown scheme in an Authorization header. It matches a token, or a list of parameters. */
    private static final Pattern AFTER_SCHEME =
            Pattern.compile(" ((?:=\\\\*+\"[^\"\\n]*+\"|, ?(?=\\w++=)|[^\\s\"'\\\\<>,\\]])++)");

    private static final Pattern ELEMENT = Pattern.compile("([^<\\n]++)</");
    private static final Pattern COOKIE =
            Pattern.compile("(?:\\[?\\\\*+\"?|\"?; *+)(?:(?i:path|domain|expires|max-age|samesite)=[^;\\\\\\n]*+"
                    + "|[\\w.-]++=\"?([^\\s;\"\\\\\\]]*+))");
    private static final Pattern USER_INFO =
            Pattern.compile("://(?:[^\\s/?#:\"']*+:(?!\\d*/)([^\\s?\"']+)|([^\\s/?#:\"']{16,}))@");
    private static final Pattern BASIC = Pattern.compile("Basic ((?:[A-Za-z\\d+/]{4})++(?:[A-Za-z\\d+/]{2,3})?)");

    /** Matches the constants, the placeholders of scripts, SQL and the shell, and a mask, which may have been cut. */
    private static final Pattern CONSTANT = Pattern.compile(
            "true|false|null|undefined|\\?|\\{\\w+}|\\$\\{[\\w.]+}?|\\$[A-Z_\\d]+|(\\*{3}[\\w.#-]*\\*{0,3}[. …]*)++([\\w.#-]*\\*{1,3})?");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+|0x\\p{XDigit}+");
    private static final Pattern PROSE = Pattern.compile("[A-Z]?[a-z]+|[\\d,.]+");

    private CredentialSyntax() {}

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
    }

    /** Returns the places of the credentials in a text, in their order. */
    static List<Span> find(String text) {
        List<Span> found = new ArrayList<>();
        if (text.indexOf('@') >= 0) {
            USER_INFO.matcher(text).results().map(Span::of).forEach(found::add);
        }
        int start = 0;
        for (int end = 0; end < text.length(); end++) {
            char next = text.charAt(end);
            if (!Character.isLetterOrDigit(next) && next != '_' && next != '.' && next != '-') {
                if (mayBeName(text, start, end)) {
                    addValues(text, text.substring(start, end), end, found);
                }
                start = end + (next == '\\' ? 2 : 1); // an excerpt of traffic shows a line break as an escape
            }
        }
        found.removeIf(secret -> CONSTANT.matcher(secret.in(text)).matches());
        found.sort((one, other) -> one.start - other.start);
        return found;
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
    private static void addValues(String text, String word, int wordEnd, List<Span> found) {
        Matcher separator = SEPARATOR.matcher(text).region(wordEnd, text.length());
        if (!separator.lookingAt() || separator.group().equals(" ") != word.equalsIgnoreCase("Bearer")) {
            return;
        }
        Matcher name = NAME.matcher(separator.group().equals(" ") ? "token" : snakeCase(word));
        if (!name.find()) {
            return;
        }
        int start = separator.end();
        int before = found.size();
        if (name.group().equals("cookie")) {
            for (Matcher pair = COOKIE.matcher(text);
                    pair.region(start, text.length()).lookingAt();
                    start = pair.end()) {
                if (pair.end(1) > pair.start(1)) {
                    found.add(Span.of(pair));
                }
            }
        }
        Matcher value = (separator.group().endsWith(">") ? ELEMENT : VALUE)
                .matcher(text)
                .region(separator.end(), text.length());
        if (found.size() == before && value.lookingAt()) {
            Span span = Span.of(value);
            if (name.group("password") != null || !NUMBER.matcher(span.in(text)).matches()) {
                boolean mayBeProse = span.start == separator.end()
                        && separator.group().matches(":? +")
                        && PROSE.matcher(span.in(text)).matches();
                found.add(new Span(span.start, span.end, mayBeProse));
            }
            Matcher rest = AFTER_SCHEME.matcher(text).region(span.end, text.length());
            if (name.group().equals("authorization") && span.start == separator.end() && rest.lookingAt()) {
                found.add(new Span(
                        rest.start(1), rest.end(1), PROSE.matcher(rest.group(1)).matches()));
            }
        }
    }
}
