package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.checker.edn.TextSource;

/** Reads events from JSON objects, which are in an array or at the top level. */
final class JsonEvents implements EventSource {
    private final JsonParser parser;

    JsonEvents(TextSource text) {
        parser = new JsonParser(text);
    }

    @Override
    public boolean read(RawEvent event) {
        long position = parser.nextObject();
        if (position < 0) {
            return false;
        }
        event.clear(position);
        parser.readMembers(event::set);
        return true;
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
