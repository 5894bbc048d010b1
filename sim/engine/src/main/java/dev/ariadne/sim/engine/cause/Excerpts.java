package dev.ariadne.sim.engine.cause;

import com.google.common.base.CharMatcher;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.SqlText;
import dev.ariadne.sim.world.Activity;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens the excerpts of data that activities contain. */
final class Excerpts {
    private static final int QUOTED_MAX = 60;
    private static final String END_OF_HEADERS = "\\r\\n\\r\\n";
    private static final Pattern HTTP_START =
            Pattern.compile("([A-Z]+ \\S+) HTTP/1\\.[01]\\\\r\\\\n|HTTP/1\\.[01] (\\d{3})\\b");
    private static final Pattern PORT = Pattern.compile(":\\d+$");
    private static final Pattern OUTER_LINE_BREAKS = Pattern.compile("^(\\\\r|\\\\n)+|(\\\\r|\\\\n)+$");

    private Excerpts() {}

    /**
     * Removes the headers of an HTTP message, because they differ between otherwise equal messages. Also removes leading and trailing line breaks.
     */
    static String payload(String excerpt) {
        String text = excerpt;
        Matcher http = HTTP_START.matcher(excerpt);
        if (http.lookingAt()) {
            int headersEnd = excerpt.indexOf(END_OF_HEADERS);
            int gap = excerpt.indexOf(" ... ");
            String body = headersEnd >= 0
                    ? excerpt.substring(headersEnd + END_OF_HEADERS.length())
                    : gap >= 0 ? excerpt.substring(gap + 1) : "";
            text = (http.group(1) != null ? http.group(1) : http.group(2)) + " " + body;
        }
        return OUTER_LINE_BREAKS.matcher(text.strip()).replaceAll("");
    }

    /** Returns the start of an excerpt's payload in quotation marks, or "binary data". */
    static String quote(String excerpt) {
        return isBinary(excerpt) ? "binary data" : '"' + shorten(payload(excerpt), QUOTED_MAX) + '"';
    }

    /** Describes an activity in at most the given length, without binary data and without the client's port, which differs between runs. */
    static String describe(Activity activity, int length) {
        boolean isToClient = activity.kind() == Activity.Kind.RESPONSE || activity.kind() == Activity.Kind.ACCEPT;
        String target = isToClient ? PORT.matcher(activity.target()).replaceFirst("") : activity.target();
        String text = activity.bytes() > 0 && isBinary(activity.text()) ? "" : activity.text();
        return SqlText.isStatement(text)
                ? activity.showing(target, SqlText.shorten(text, QUOTED_MAX)).description()
                : clip(activity.showing(target, text).description(), length);
    }

    private static String shorten(String payload, int length) {
        return SqlText.isStatement(payload) ? SqlText.shorten(payload, length) : clip(payload, length);
    }

    /** Returns whether most of the payload is unprintable. */
    static boolean isBinary(String excerpt) {
        String payload = payload(excerpt);
        return 2 * CharMatcher.is('.').countIn(payload) > payload.length();
    }

    /** Returns the first line of a text, abbreviated to the given length. */
    static String clip(String text, int length) {
        return Abbreviation.firstLine(text, length);
    }
}
