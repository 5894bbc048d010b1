package dev.ariadne.checker.history;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history of string operations ({@code put}, {@code append} and {@code get}) in the log format of porcupine's
 * key-value tests:
 *
 * <pre>{@code {:process 3, :type :invoke, :f :append, :key "7", :value "x 3 0 y"}}</pre>
 *
 * <p>{@link JepsenReader} can read the result. Porcupine reads these logs without a real parser, so they cannot contain
 * indeterminate operations, failed operations, or strings that need escaping.
 */
public final class PorcupineWriter {
    private PorcupineWriter() {}

    /**
     * Returns the history as text.
     *
     * @throws IllegalArgumentException if the format cannot represent the history
     */
    public static String print(History history) {
        return EventLines.print(history, PorcupineWriter::append);
    }

    /**
     * Writes the history to {@code out}, one event at a time.
     *
     * @throws IllegalArgumentException if the format cannot represent the history
     */
    public static void write(History history, Appendable out) throws IOException {
        EventLines.write(history, PorcupineWriter::append, out);
    }

    private static void append(
            StringBuilder line, int index, Operation operation, String type, @Nullable Object value, Moment moment) {
        boolean get = operation.function().equals("get");
        boolean known = get
                || operation.function().equals("put")
                || operation.function().equals("append");
        checkArgument(
                known && operation.ok(),
                "porcupine's log supports only successful put, append and get, not event %s, :%s %s",
                operation.invoked().event(),
                operation.function(),
                operation.outcome());
        line.append("{:process ")
                .append(operation.process())
                .append(", :type :")
                .append(type);
        line.append(", :f :").append(operation.function()).append(", :key ");
        string(line, operation, operation.key());
        line.append(", :value ");
        if (get && type.equals("invoke")) {
            line.append("nil}");
        } else {
            string(line, operation, get ? value : operation.argument());
            line.append('}');
        }
    }

    private static void string(StringBuilder line, Operation operation, @Nullable Object value) {
        boolean plain = value instanceof String string
                && string.chars().noneMatch(c -> c == '"' || c == '\\' || Character.isISOControl(c));
        checkArgument(
                plain,
                "porcupine's log supports only strings without quotes, backslashes or line breaks; see event %s",
                operation.invoked().event());
        line.append('"').append(value).append('"');
    }
}
