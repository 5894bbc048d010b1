package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import java.util.List;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The classification and description of a linearizability violation.
 *
 * @param sentence explains which operations show the violation, and how
 * @param named the operations outside the core that the sentence mentions
 */
@Internal
public record Anomaly(Kind kind, String sentence, List<Operation> named) {
    public Anomaly {
        sentence = sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1);
        named = List.copyOf(named);
    }

    Anomaly(Kind kind, String sentence) {
        this(kind, sentence, List.of());
    }

    /** Prefixes the sentence with the elements to which the history was projected, if any. */
    Anomaly lookingAt(List<?> elements) {
        return elements.isEmpty() ? this : new Anomaly(kind, Labels.lookingAt(elements) + ": " + sentence, named);
    }

    /** The kinds of anomaly, distinguished by the shape of the core. */
    public enum Kind {
        /** An operation observed a value that no operation writes. */
        VALUE_NEVER_WRITTEN,
        /** An operation observed a value that only a failed operation writes. */
        FAILED_OPERATION_TOOK_EFFECT,
        /** An operation observed a value before its write was invoked. */
        READ_FROM_THE_FUTURE,
        /** An operation observed an old value, and the history does not show that the newer one is gone. */
        STALE_READ,
        /** No operation ever observed an acknowledged write, and later operations show that it is gone. */
        LOST_WRITE,
        /** A value was replaced more often than it was written. */
        LOST_UPDATE,
        /** A value was written once, but was observed both before and after a different value. */
        DOUBLE_EFFECT,
        /**
         * No selection of the other operations can produce the output. This kind is used for objects that hold more
         * than a single value.
         */
        IMPOSSIBLE_ANSWER,
        /** Any other violation. */
        CONTRADICTION;

        /** Returns the name for reports, such as "stale read". */
        public String title() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }
}
