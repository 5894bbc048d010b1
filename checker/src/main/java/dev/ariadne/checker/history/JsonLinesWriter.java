package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.JsonWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history as JSON lines, in the format that {@link JepsenReader} describes. Events are renumbered without
 * gaps.
 */
public final class JsonLinesWriter {
    private JsonLinesWriter() {}

    /** Returns the history as text. */
    public static String print(History history) {
        return EventLines.print(history, JsonLinesWriter::append);
    }

    /** Writes the history to {@code out}, one event at a time. */
    public static void write(History history, Appendable out) throws IOException {
        EventLines.write(history, JsonLinesWriter::append, out);
    }

    private static void append(
            StringBuilder line, int index, Operation operation, String type, @Nullable Object value, Moment moment) {
        line.append("{\"index\":").append(index);
        if (moment.nanos() != Moment.NO_TIME) {
            line.append(",\"time\":").append(moment.nanos());
        }
        line.append(",\"process\":").append(operation.process());
        line.append(",\"type\":\"").append(type).append("\",\"f\":").append(JsonWriter.print(operation.function()));
        if (operation.key() != null) {
            line.append(",\"key\":").append(JsonWriter.print(operation.key()));
        }
        line.append(",\"value\":").append(JsonWriter.print(value));
        line.append('}');
    }
}
