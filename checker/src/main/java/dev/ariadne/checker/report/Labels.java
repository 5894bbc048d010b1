package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Values;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats operations and values for reports, as in {@code write 1} or {@code read -> 1}. */
final class Labels {
    /** The length at which a value is abbreviated. */
    private static final int VALUE_CHARS_MAX = 60;

    private static final int REASON_CHARS_MAX = 160;

    /** The maximum number of elements to list. */
    private static final int ELEMENTS_MAX = 4;

    private Labels() {}

    /** Formats an operation with its process and invocation event. */
    static String operation(Operation operation) {
        return subject(operation) + " (event " + operation.invoked().event() + ")";
    }

    /** Formats an operation with its process. */
    static String subject(Operation operation) {
        return "process " + clean(operation.client()) + "'s " + label(operation);
    }

    /** Formats an operation's request and response. A response that is empty or only echoes the request is omitted. */
    static String label(Operation operation) {
        StringBuilder label = new StringBuilder(clean(operation.function()));
        if (operation.input() != null) {
            label.append(' ').append(value(operation.input()));
        }
        boolean asks = operation.input() == null;
        if (operation.ok()
                && !Objects.equals(operation.output(), operation.input())
                && (operation.output() != null || asks)) {
            label.append(" -> ").append(value(operation.output()));
        }
        return label.toString();
    }

    /** Describes a projection, as in "looking only at 1, 2". */
    static String lookingAt(List<?> elements) {
        List<String> names =
                elements.stream().limit(ELEMENTS_MAX).map(Labels::value).toList();
        int more = elements.size() - names.size();
        return "looking only at " + String.join(", ", names) + (more == 0 ? "" : " and " + more + " more");
    }

    /** Escapes invisible characters and those that would disturb the layout. */
    static String clean(String text) {
        StringBuilder clean = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean shows = !Character.isISOControl(c)
                    && Character.getType(c) != Character.FORMAT
                    && Character.getType(c) != Character.LINE_SEPARATOR
                    && Character.getType(c) != Character.PARAGRAPH_SEPARATOR
                    && !Character.isSurrogate(c);
            clean.append(shows ? String.valueOf(c) : String.format("\\u%04x", (int) c));
        }
        return clean.toString();
    }

    /** Formats a value for one line of a report. */
    static String value(@Nullable Object value) {
        return shorten(clean(Values.print(value)));
    }

    /** Escapes and abbreviates a model's reason. */
    static String reason(String reason) {
        return shorten(clean(reason), REASON_CHARS_MAX);
    }

    static String shorten(String text) {
        return shorten(text, VALUE_CHARS_MAX);
    }

    /** Removes the middle of a text that is longer than {@code max}, without splitting a surrogate pair. */
    static String shorten(String text, int max) {
        int length = text.codePointCount(0, text.length());
        if (length <= max) {
            return text;
        }
        int tail = max / 3;
        int head = max - tail - 1;
        return text.substring(0, text.offsetByCodePoints(0, head)) + "…"
                + text.substring(text.offsetByCodePoints(0, length - tail));
    }
}
