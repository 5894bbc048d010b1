package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A model of an object that holds at most one value. Every operation reads the value, replaces it, or both. */
@Internal
public interface CellModel extends Model<Cell> {
    /** Returns the operation's precondition and effect, which must not depend on the state. */
    Access access(Operation operation);

    @Override
    default boolean observes(Operation operation) {
        Access access = access(operation);
        return operation.ok() && (access.requires() != null || access.refuses() != null);
    }

    @Override
    default @Nullable Cell step(Cell state, Operation operation) {
        return access(operation).step(state);
    }

    @Override
    default boolean readOnly(Operation operation) {
        return access(operation).leaves() == null;
    }

    @Override
    default String describe(Cell state) {
        return Values.print(state.value());
    }

    @Override
    default String explain(Cell state, Operation operation) {
        Access access = access(operation);
        if (access.requires() != null && access.requires().equals(access.refuses())) {
            return "it is impossible in every state";
        }
        if (access.requires() != null) {
            return "it requires " + describe(access.requires()) + ", but the value is " + describe(state);
        }
        return "it requires a value other than " + describe(state);
    }

    /**
     * The precondition and effect of an operation on a cell.
     *
     * @param requires the only state in which the operation is possible, or null for any state
     * @param refuses a state in which it is impossible, or null; if equal to {@code requires}, it is never possible
     * @param leaves the resulting state, or null if the state is unchanged
     */
    record Access(
            @Nullable Cell requires,
            @Nullable Cell refuses,
            @Nullable Cell leaves) {
        /** An access that is always possible and has no effect. */
        public static final Access NONE = new Access(null, null, null);

        public static Access read(Cell value) {
            return new Access(value, null, null);
        }

        public static Access write(Cell value) {
            return new Access(null, null, value);
        }

        public static Access swap(Cell from, Cell to) {
            return new Access(from, null, to);
        }

        /** Returns an access that observes any value other than {@code other}. */
        public static Access miss(Cell other) {
            return new Access(null, other, null);
        }

        @Nullable
        Cell step(Cell state) {
            boolean allowed = (requires == null || requires.equals(state)) && !state.equals(refuses);
            if (!allowed) {
                return null;
            }
            return leaves == null ? state : leaves;
        }
    }
}
