package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history in Jepsen's format, with one EDN map per event and line. Events are renumbered without gaps, and
 * operations with a key have values {@code [key value]}. A read that has found a register missing becomes
 * {@code cas [nil nil]}.
 *
 * <p>{@link JepsenReader}, Jepsen, Knossos and Elle can read the result. Before writing a history for Jepsen, Knossos
 * or Elle, call {@link History#withClientsRenumbered} first.
 */
public final class JepsenWriter {
    private static final Pattern KEYWORD = Pattern.compile("[a-zA-Z][a-zA-Z0-9.*+!_?<>=-]*");

    private JepsenWriter() {}

    /** Returns the history as text. */
    public static String print(History history) {
        return EventLines.print(history, JepsenWriter::append);
    }

    /** Writes the history to {@code out}, one event at a time. */
    public static void write(History history, Appendable out) throws IOException {
        EventLines.write(history, JepsenWriter::append, out);
    }

    private static void append(
            StringBuilder line, int index, Operation operation, String type, @Nullable Object value, Moment moment) {
        line.append("{:index ").append(index);
        if (moment.nanos() != Moment.NO_TIME) {
            line.append(", :time ").append(moment.nanos());
        }
        line.append(", :process ").append(operation.process());
        line.append(", :type :").append(type).append(", :f ");
        String function = operation.function();
        EdnWriter.print(KEYWORD.matcher(function).matches() ? new Keyword(function) : function, line);
        line.append(", :value ");
        EdnWriter.print(operation.key() == null ? value : Arrays.asList(operation.key(), value), line);
        line.append('}');
    }
}
