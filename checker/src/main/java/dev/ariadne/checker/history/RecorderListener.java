package dev.ariadne.checker.history;

import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test framework count the operations of all {@link Recorder recorders}. The simulator does not depend on this library, so it
 * finds {@link #set} by name, and the signature uses only types of the JDK.
 */
@Internal
public final class RecorderListener {
    private static volatile @Nullable Consumer<String> current;

    private RecorderListener() {}

    /** @param listener receives "INVOKE" or the name of an {@link Outcome}, on the recording thread; it must not block */
    public static void set(Consumer<String> listener) {
        current = listener;
    }

    static void report(String event) {
        Consumer<String> listener = current;
        if (listener != null) {
            listener.accept(event);
        }
    }
}
