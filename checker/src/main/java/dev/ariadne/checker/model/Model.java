package dev.ariadne.checker.model;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of one object (Herlihy and Wing 1990, §2.2): an initial state and the effect of each
 * operation.
 *
 * @param <S> the type of states, which must be immutable and implement {@code equals} and {@code hashCode}
 */
public interface Model<S> {
    /** Returns the state before any operation. */
    S initial();

    /**
     * Returns the state after an operation, or null if the operation is impossible in {@code state} or would have
     * returned a different output. If the operation is not {@link Operation#ok}, its output is unknown, and this method
     * applies only its effect. The result must depend only on the state and on the operation's key, function, input,
     * output, {@code ok()} and {@code keyWasMissing()}.
     *
     * @throws IllegalArgumentException if the model does not support the operation in any state
     */
    @Nullable
    S step(S state, Operation operation);

    /**
     * Returns true only if the operation never changes the state. Returning false is always safe. Returning true lets
     * the search skip equivalent orders.
     */
    default boolean readOnly(Operation operation) {
        return false;
    }

    /**
     * Returns whether an operation has succeeded, and its result depends on the state. The verdict on a history without
     * such an operation is unknown, because writes alone can always be ordered. By default, every successful operation counts.
     */
    default boolean observes(Operation operation) {
        return operation.ok();
    }

    /** Returns the model in which a nil read has found the object empty, or null if the meaning of such a read is known. */
    @Internal
    default @Nullable Model<S> withNilAsAbsent() {
        return null;
    }

    /**
     * Splits a history into partitions that are checked independently, in order of first use. By default there is one
     * partition per key, with this model. Engines and reports see the history only through these partitions.
     *
     * @throws IllegalArgumentException if an operation cannot be assigned to a partition
     */
    default List<Partition> partitions(History history) {
        List<Partition> partitions = new ArrayList<>();
        history.byKey().forEach((key, operations) -> partitions.add(new Partition(key, this, operations)));
        return partitions;
    }

    /**
     * Returns the object that an operation accesses, by default its key. The online checker uses this to partition a
     * history that it has not seen in full. The result must be equal for any two operations that {@link #partitions}
     * could put together.
     */
    default @Nullable Object object(Operation operation) {
        return operation.key();
    }

    /**
     * Returns a way to restrict the object to some of its elements, which lets reports explain violations of large
     * objects. The default is null, for objects without elements. The result is valid only for the given operations.
     */
    default @Nullable Views<S> views(Collection<Operation> operations) {
        return null;
    }

    /**
     * Returns whether this model describes a single key of a store with many keys, so that values in a file are pairs
     * {@code [key value]}.
     */
    default boolean keyed() {
        return false;
    }

    /** Describes a state briefly, for reports. */
    default String describe(S state) {
        return Values.print(state);
    }

    /** Explains why {@link #step} rejects an operation in a state, for reports. */
    default String explain(S state, Operation operation) {
        String what = operation.ok() && operation.output() != null
                ? "it cannot return " + Values.print(operation.output())
                : "it is not possible";
        return what + " in state " + describe(state);
    }
}
