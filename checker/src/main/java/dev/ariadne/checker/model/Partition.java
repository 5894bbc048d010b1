package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a history that is checked independently. A history is linearizable if and only if every partition is
 * (Herlihy and Wing 1990, §3.1).
 *
 * @param key the object's key, a list of joined keys, or null if the history has only one object
 * @param model the object's specification
 * @param operations the operations on the object, in order of invocation
 */
public record Partition(@Nullable Object key, Model<?> model, List<Operation> operations) {
    public Partition {
        operations = List.copyOf(operations);
    }
}
