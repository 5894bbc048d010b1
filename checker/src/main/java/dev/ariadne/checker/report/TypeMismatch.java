package dev.ariadne.checker.report;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.edn.Tagged;
import dev.ariadne.checker.history.Operation;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Detects a value that was written as one type and read as another, such as a number that a store returns as text. */
final class TypeMismatch {
    private TypeMismatch() {}

    /**
     * Returns a hint if the failing operation observed a value that was written only as a different type, or an empty
     * string.
     */
    static String hint(Operation failing, List<Operation> all) {
        List<Object> answered = parts(failing.output());
        answered.addAll(parts(failing.input()));
        Set<Object> written = new HashSet<>();
        for (Operation operation : all) {
            if (!operation.invoked().equals(failing.invoked())) {
                written.addAll(parts(operation.input()));
            }
        }
        for (Object answer : answered) {
            for (Operation operation : written.contains(answer) ? List.<Operation>of() : all) {
                for (Object value : parts(operation.input())) {
                    if (!value.equals(answer) && text(value).equals(text(answer))) {
                        return " " + text(value) + " was written as " + kind(value) + ", by "
                                + Labels.subject(operation) + ", and read as " + kind(answer)
                                + "; the two are not equal.";
                    }
                }
            }
        }
        return "";
    }

    /** Flattens a value into its scalar parts. */
    private static List<Object> parts(@Nullable Object value) {
        List<Object> parts = new ArrayList<>();
        if (value instanceof Collection<?> collection) {
            collection.forEach(each -> parts.addAll(parts(each)));
        } else if (value instanceof Map<?, ?> map) {
            parts.addAll(parts(map.keySet()));
            parts.addAll(parts(map.values()));
        } else if (value instanceof Tagged tagged) {
            parts.addAll(parts(tagged.value()));
        } else if (value != null) {
            parts.add(value);
        }
        return parts;
    }

    /** Returns a value's text without any indication of its type. */
    private static String text(Object value) {
        String name = value instanceof Keyword keyword
                ? keyword.name()
                : value instanceof Symbol symbol
                        ? symbol.name()
                        : value.toString().strip();
        return name.endsWith(".0") ? name.substring(0, name.length() - 2) : name;
    }

    private static String kind(Object value) {
        if (value instanceof Long || value instanceof BigInteger) {
            return "a number";
        } else if (value instanceof Integer) {
            return "an int";
        } else if (value instanceof Number) {
            return "a number with a fraction";
        } else if (value instanceof String) {
            return "text";
        }
        return value instanceof Keyword ? "a keyword" : value instanceof Boolean ? "a boolean" : "a symbol";
    }
}
