package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A model of a queue. Every operation adds one element, removes one, or finds the queue empty. */
@Internal
public interface QueueModel<S> extends Model<S> {
    /** Returns true for a FIFO queue, and false if elements may leave in any order. */
    boolean ordered();

    /** Returns whether the queue is initially empty. */
    boolean startsEmpty();

    /**
     * Returns true if a {@code dequeue} that returned nil found the queue empty, and false if it removed an unknown
     * element.
     */
    default boolean nilIsEmpty() {
        return false;
    }

    @Override
    default boolean observes(Operation operation) {
        return operation.ok() && turn(operation).puts() == null;
    }

    /** Returns the effect of {@code enqueue v} or {@code dequeue}, which must not depend on the state. */
    default Turn turn(Operation operation) {
        return switch (operation.function()) {
            case "enqueue" -> Turn.put(ModelErrors.notNil(operation, operation.argument()));
            case "dequeue" -> operation.output() == null ? Turn.UNKNOWN : Turn.take(operation.output());
            default -> throw ModelErrors.unknown(operation, "enqueue, dequeue");
        };
    }

    /**
     * The effect of an operation on a queue. If both components are null, the operation removes an unknown element or
     * finds the queue empty.
     *
     * @param puts the element added, or null
     * @param takes the element removed, or null
     */
    record Turn(@Nullable Object puts, @Nullable Object takes) {
        public static final Turn UNKNOWN = new Turn(null, null);

        public static Turn put(Object element) {
            return new Turn(element, null);
        }

        public static Turn take(Object element) {
            return new Turn(null, element);
        }
    }
}
