package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Projects an object onto some of its elements, such as set members, registers, keys or pieces of a string. The
 * projection of a valid order must be a valid order for the projected model. A violation in a projection therefore
 * proves a violation of the whole object.
 */
public interface Views<S> {
    /** Returns the elements that occur in an operation's input or output. */
    Collection<?> elements(Operation operation);

    /** Returns the model of the projected object. */
    Model<S> model(Set<?> elements);

    /**
     * Returns the projected operation, with the same events, or null if nothing remains of it. The projected operation
     * may be indeterminate even if the original is not.
     */
    @Nullable
    Operation operation(Operation operation, Set<?> elements);
}
