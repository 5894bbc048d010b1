package dev.ariadne.checker.model;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions with which models reject unsupported or malformed operations. */
final class ModelErrors {
    private ModelErrors() {}

    static IllegalArgumentException unknown(Operation operation, String known) {
        return new IllegalArgumentException(at(operation) + ": no function " + function(operation)
                + " in this model, which has " + known + others(operation.function()));
    }

    /** Returns a hint that names the models that support a function. */
    private static String others(String function) {
        String models = switch (function) {
            case "read", "write" -> "register and cas-register";
            case "cas" -> "cas-register and key-value";
            case "acquire", "release" -> "mutex";
            case "enqueue", "dequeue" -> "fifo-queue and unordered-queue";
            case "add" -> "set and counter";
            case "put", "get", "delete" -> "key-value";
            case "txn" -> "list-append, rw-register and multi-register";
            default -> "";
        };
        return models.isEmpty() ? "" : "; :" + function + " is supported by " + models;
    }

    static IllegalArgumentException value(Operation operation, String expected, @Nullable Object found) {
        return new IllegalArgumentException(at(operation) + ": " + function(operation) + " requires " + expected
                + ", not " + EdnWriter.excerpt(found));
    }

    /** Returns the value as a list of two elements, or throws. */
    static List<?> pair(Operation operation, @Nullable Object value) {
        if (value instanceof List<?> pair && pair.size() == 2) {
            return pair;
        }
        throw value(operation, "a pair", value);
    }

    /** Returns the value as a string, or throws. */
    static String string(Operation operation, @Nullable Object value) {
        if (value instanceof String string) {
            return string;
        }
        throw value(operation, "a string", value);
    }

    /** Returns the value, or throws if it is nil. */
    static Object notNil(Operation operation, @Nullable Object value) {
        if (value == null) {
            throw value(operation, "a value", null);
        }
        return value;
    }

    /** Returns the text of a keyword or string, or null for any other value. */
    static @Nullable String name(@Nullable Object value) {
        if (value instanceof Keyword keyword) {
            return keyword.name();
        }
        return value instanceof String string ? string : null;
    }

    private static String function(Operation operation) {
        return EdnWriter.excerpt(new Keyword(operation.function()));
    }

    private static String at(Operation operation) {
        return "event " + operation.invoked().event() + " of process " + operation.client();
    }
}
