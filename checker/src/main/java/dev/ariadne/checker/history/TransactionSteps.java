package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnWriter;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Compares the steps in a transaction's response with those in its request. */
@Internal
public final class TransactionSteps {
    private TransactionSteps() {}

    /**
     * Returns the steps of a transaction: those of its response if it has one, and otherwise those of its request.
     *
     * @throws IllegalArgumentException if the response differs from the request in more than the results of its reads
     */
    public static @Nullable Object of(Operation operation) {
        Object response = operation.output();
        if (response instanceof List<?> actual && operation.input() instanceof List<?> requested) {
            int i = firstDifference(requested, actual);
            if (i >= 0) {
                throw new IllegalArgumentException(
                        "event " + operation.invoked().event() + " of process "
                                + operation.client() + ": step " + (i + 1) + " is " + step(requested, i)
                                + " in the request, but " + step(actual, i) + " in the response at event "
                                + operation.deadline() + "; a response must repeat the steps of its request");
            }
        }
        return response == null ? operation.input() : response;
    }

    /** Returns the index of the first step in which a response does not repeat its request, or -1. */
    static int firstDifference(List<?> requested, List<?> actual) {
        // A client that chooses its steps during the transaction has an empty request.
        for (int i = 0; !requested.isEmpty() && i < Math.max(requested.size(), actual.size()); i++) {
            if (i >= requested.size() || i >= actual.size() || !matches(requested.get(i), actual.get(i))) {
                return i;
            }
        }
        return -1;
    }

    private static String step(List<?> steps, int index) {
        return index < steps.size() ? EdnWriter.excerpt(steps.get(index)) : "missing";
    }

    private static boolean matches(@Nullable Object requested, @Nullable Object actual) {
        if (!(requested instanceof List<?> request && actual instanceof List<?> response)
                || request.size() < 2
                || response.size() != 3) {
            return Objects.equals(requested, actual);
        }
        String function = function(request);
        // A database may choose the value of a write.
        Object value = function.equals("r") || request.size() == 2 ? null : request.get(2);
        return function.equals(function(response))
                && Objects.equals(request.get(1), response.get(1))
                && (value == null || value.equals(response.get(2)));
    }

    /** Returns the short name of a step's function, such as "r" or "w". The step must not be empty. */
    public static String function(List<?> step) {
        String name = RawEvent.text(step.get(0));
        return name.equals("read") ? "r" : name.equals("write") ? "w" : name;
    }
}
