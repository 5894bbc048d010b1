package dev.ariadne.sim.debug;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A parsed expression and its source text. */
public record Expression(String text, Evaluation evaluation) {
    /**
     * The names that an expression can use at a source line.
     *
     * @param locals the local variables, including {@code this}
     */
    public record Scope(Class<?> owner, Map<String, @Nullable Object> locals) {}

    /** Computes a value. */
    @FunctionalInterface
    public interface Evaluation {
        /** @throws ReflectiveOperationException if a name does not exist, or if a called method throws */
        @Nullable
        Object in(Scope scope) throws ReflectiveOperationException;
    }
}
