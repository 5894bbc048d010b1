package dev.ariadne.checker.history;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Lets a test framework observe the operations of all {@link Recorder recorders}. */
@Internal
public final class RecorderListener {
    private static volatile @Nullable BiConsumer<String, Object> current;

    private RecorderListener() {}

    /**
     * @param listener receives "INVOKE" or the name of an {@link Outcome}, with the result of {@link #idOf}, on the recording thread; it must not
     *     block
     */
    public static void set(BiConsumer<String, Object> listener) {
        current = listener;
    }

    /** Identifies an invocation or a completion. The result has no object of the user's classes, so comparing it runs none of the user's code. */
    public static List<?> idOf(Operation operation, Moment moment) {
        Object key = operation.key();
        return Arrays.asList(
                operation.process(),
                key instanceof String || key instanceof Long || key instanceof Integer ? key : null,
                operation.function(),
                moment.event(),
                moment.nanos());
    }

    static void report(String event, Operation operation, Moment moment) {
        BiConsumer<String, Object> listener = current;
        if (listener != null) {
            listener.accept(event, idOf(operation, moment));
        }
    }
}
