package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.LineParser;
import dev.ariadne.checker.edn.TextSource;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads events in Jepsen's text format. Each line has a process, a type, a function, a value and optionally an error,
 * separated by tabs. The format is used in {@code history.txt}, and in Jepsen's log after the logger name
 * {@code jepsen.print}, which was {@code jepsen.util} before Jepsen 0.3.12.
 */
final class LineEvents implements EventSource {
    /** The number of characters needed to recognise a line as an event. */
    private static final int LOOK = 200;

    private static final String TYPE = ":(?:invoke|ok|fail|info)\\b";
    private static final Pattern EVENT = Pattern.compile("\\s*[\\w:.-]+\\s+" + TYPE);
    private static final Pattern LOGGED = Pattern.compile("jepsen\\.(?:util|print)\\W+[\\w:.-]+\\s+" + TYPE);

    /** Finds a line that Jepsen has logged. An EDN file can have such a text only in a comment or a string. */
    private static final Pattern LOG_LINE =
            Pattern.compile("(?m)^[^;\"\r\n]{0,99}?\\b(?:INFO|WARN|DEBUG)\\s[^\"\r\n]{0,199}?\\bjepsen[. ]");

    /** Matches the beginning of a line that is meant as an event, even if its type is misspelled. */
    private static final Pattern EVENT_LIKE = Pattern.compile("\\d+\\s+:\\w+\\s+:|[\\w:.-]+\\t:?\\w+\\t");

    /** Finds an event that does not begin its line. An operation map inside an error message does not match. */
    private static final Pattern EMBEDDED = Pattern.compile("\\d\\s+" + TYPE + "\\s+:|\\t" + TYPE + "\\t");

    /** The number of characters of an error message that are searched for events. */
    private static final int ERROR_CHARS_MAX = 1 << 15;

    private final LineParser parser;

    /** Whether the input is a log, which also contains other lines. */
    private final boolean log;

    /** Whether the previous event had an error message, which may continue over several lines. */
    private boolean erred;

    private LineEvents(TextSource text, boolean log) {
        this.parser = new LineParser(text);
        this.log = log;
    }

    /** Returns a reader for {@code text}, or null if the text has a different format. */
    static @Nullable EventSource of(TextSource text) {
        String beginning = text.beginning();
        if (EVENT.matcher(beginning).lookingAt()) {
            return new LineEvents(text, false);
        }
        boolean other = beginning.stripLeading().startsWith("{")
                || beginning.stripLeading().startsWith("[{");
        // The messages of a long set-up can fill the beginning of a log.
        boolean isLog = !other
                && (LOGGED.matcher(beginning).find()
                        || LOG_LINE.matcher(beginning).find());
        return isLog ? new LineEvents(text, true) : null;
    }

    @Override
    public boolean read(RawEvent event) {
        while (parser.hasLine()) {
            boolean read = log ? readLogged(event) : parser.hasNext() && readLine(event);
            parser.skipLine();
            if (read) {
                return true;
            }
        }
        return false;
    }

    private boolean readLogged(RawEvent event) {
        while (parser.find("jepsen.")) {
            String logger = parser.rest("print".length());
            if ((logger.startsWith("util") && parser.find("util"))
                    || (logger.equals("print") && parser.find("print"))) {
                var unused = parser.hasNext() && (parser.skip(':') || parser.skip('-'));
                return parser.hasNext() && readLine(event);
            }
        }
        return false;
    }

    /** Returns false if the line continues the previous event's error message, or is an unrelated log message. */
    private boolean readLine(RawEvent event) {
        event.clear(parser.position());
        String line = parser.rest(LOOK);
        Matcher start = EVENT.matcher(line);
        if (!start.lookingAt()) {
            if ((log || erred) && !EVENT_LIKE.matcher(line).lookingAt()) {
                rejectEmbeddedEvent();
                return false;
            }
            throw error(
                    event.position,
                    "a line must have a process, type, function and value, not " + EdnWriter.excerpt(line));
        }
        event.set("process", parser.next());
        event.set("type", parser.next());
        event.set("f", parser.hasNext() ? parser.next() : null);
        event.set("value", parser.hasNext() ? parser.next() : null);
        erred = hasError(start.group());
        if (erred) {
            event.set("error", parser.rest(LOOK).strip());
        }
        return true;
    }

    /**
     * Returns whether an error message follows the value. The message is not parsed, so this method rejects text that may be part of the
     * value instead. An invocation has no error, and the error of a successful operation must be in its own column.
     */
    private boolean hasError(String processAndType) {
        String separator = parser.rest(2);
        if (!parser.hasNext()) {
            return false;
        }
        rejectEmbeddedEvent();
        boolean isColumn = separator.startsWith("\t") || separator.isBlank();
        if (processAndType.endsWith(":invoke") || (processAndType.endsWith(":ok") && !isColumn)) {
            throw error(
                    parser.position(),
                    "unexpected " + EdnWriter.excerpt(parser.rest(LOOK))
                            + " after the value; put a value with several parts in brackets or quotes");
        }
        return true;
    }

    private void rejectEmbeddedEvent() {
        if (EMBEDDED.matcher(parser.rest(ERROR_CHARS_MAX)).find()) {
            throw error(parser.position(), "the rest of this line contains an event; put each event on its own line");
        }
    }

    @Override
    public EdnException error(long position, String cause) {
        return parser.error(position, cause);
    }

    @Override
    public String field(String name) {
        return "the " + (name.equals("f") ? "function" : name);
    }
}
