package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A lock that any client may release. {@code acquire} requires it to be free, and {@code release} requires it to be
 * held.
 */
record Mutex(Boolean initial) implements Model<Boolean> {
    @Override
    public @Nullable Boolean step(Boolean held, Operation operation) {
        boolean acquire = switch (operation.function()) {
            case "acquire" -> true;
            case "release" -> false;
            default -> throw ModelErrors.unknown(operation, "acquire, release");
        };
        return acquire == held ? null : (Boolean) acquire;
    }

    @Override
    public String describe(Boolean held) {
        return held ? "held" : "free";
    }

    @Override
    public String explain(Boolean held, Operation operation) {
        return held ? "the lock is held" : "the lock is not held";
    }
}
