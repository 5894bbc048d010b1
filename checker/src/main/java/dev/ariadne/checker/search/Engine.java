package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An algorithm that decides linearizability. It is deterministic: the same arguments give the same verdict and step
 * count.
 */
@Internal
@FunctionalInterface
public interface Engine {
    /**
     * Checks the operations of one object. They are in order of invocation and include failed ones.
     *
     * @throws IllegalArgumentException if this engine does not support the model
     */
    <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits);

    /**
     * Returns whether {@link #check} passes every operation to {@code model} before it searches, so that it detects
     * every malformed operation.
     */
    default boolean showsAll(Model<?> model) {
        return false;
    }
}
