package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.checker.edn.TextSource;

/** Reads events from JSON objects, which are in an array or at the top level. */
final class JsonEvents implements EventSource {
    private final JsonParser parser;
    private final boolean array;
    private boolean first = true;

    JsonEvents(TextSource text) {
        parser = new JsonParser(text);
        array = parser.enter('[');
    }

    @Override
    public boolean read(RawEvent event) {
        boolean more = array ? moreInArray() : parser.hasNext();
        first = false;
        if (!more) {
            if (parser.hasNext()) {
                throw parser.unexpected("the end");
            }
            return false;
        }
        event.clear(parser.position());
        for (String field = parser.nextName(true); field != null; field = parser.nextName(false)) {
            if (!event.set(field, parser.next())) {
                throw error(event.position, "an object with member \"" + field + "\" twice");
            }
        }
        return true;
    }

    private boolean moreInArray() {
        return first ? !parser.enter(']') : parser.goesOn(']');
    }

    @Override
    public EdnException error(long position, String cause) {
        return parser.error(position, cause);
    }

    @Override
    public String field(String name) {
        return "\"" + name + "\"";
    }
}
