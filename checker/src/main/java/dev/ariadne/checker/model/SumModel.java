package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.math.BigInteger;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A model of a counter. Every operation adds to the sum or reads it. */
@Internal
public interface SumModel extends Model<BigInteger> {
    /** Describes an operation, independently of the current sum. */
    Term term(Operation operation);

    @Override
    default boolean observes(Operation operation) {
        return term(operation).sees() != null;
    }

    /**
     * An operation that adds to a sum or reads it. If both components are null, the operation is always possible and
     * has no effect.
     *
     * @param adds the amount added, or null
     * @param sees the sum that was read, or null
     */
    record Term(@Nullable BigInteger adds, @Nullable BigInteger sees) {}
}
