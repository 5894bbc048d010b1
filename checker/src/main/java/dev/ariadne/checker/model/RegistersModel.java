package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A model of several registers, in which each operation reads and writes some of them atomically. */
@Internal
public interface RegistersModel<S> extends Model<S> {
    @Nullable
    Object initialValue(Object register);

    /** Describes an operation, independently of the state. */
    Footprint footprint(Operation operation);

    /**
     * @param requires the values that registers must hold before the operation
     * @param leaves the last value that the operation writes to each register
     */
    record Footprint(Map<Object, @Nullable Object> requires, Map<Object, @Nullable Object> leaves) {}
}
