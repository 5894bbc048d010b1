package dev.ariadne.checker.model;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;

/**
 * Resolves two ambiguities in recorded histories.
 *
 * @param failedCas the meaning of a compare-and-set whose outcome is {@code FAIL}
 * @param nilRead the meaning of a read that returned nil
 */
public record ModelOptions(FailedCas failedCas, NilRead nilRead) {
    /**
     * The meaning of a compare-and-set whose outcome is {@code FAIL}. A compare-and-set that returned false always
     * counts as having seen a different value.
     */
    public enum FailedCas {
        /** The operation did not run. */
        IGNORE,
        /** The operation ran and found a value other than the expected one. */
        OBSERVE
    }

    /** The meaning of a read that returned nil. */
    public enum NilRead {
        /** The response was not recorded. */
        UNKNOWN,
        /** The object was empty. */
        ABSENT,
        /**
         * The meaning is not stated, which is the default for registers, sets and counters. The checker rejects a history
         * whose verdict depends on it. For stores and queues, this value is the same as {@code ABSENT}.
         */
        UNSTATED
    }

    /** Knossos' interpretation. */
    public static final ModelOptions KNOSSOS = new ModelOptions(FailedCas.IGNORE, NilRead.UNKNOWN);

    /** The interpretation for a store that responds with "not found". */
    public static final ModelOptions STORE = new ModelOptions(FailedCas.IGNORE, NilRead.ABSENT);

    /** Returns whether an operation without an output is known to have found the object empty. */
    boolean foundNothing(Operation read) {
        return read.ok() && (nilRead == NilRead.ABSENT || read.keyWasMissing());
    }

    /** Returns these options with {@code ABSENT} in place of {@code UNSTATED}. */
    ModelOptions withNilAsAbsent() {
        return nilRead == NilRead.UNSTATED ? new ModelOptions(failedCas, NilRead.ABSENT) : this;
    }

    /** Converts each failed compare-and-set into one that returned false, if the option is {@code OBSERVE}. */
    History observed(History history) {
        if (failedCas == FailedCas.IGNORE) {
            return history;
        }
        return new History(
                history.operations().stream().map(ModelOptions::observed).toList());
    }

    private static Operation observed(Operation operation) {
        boolean failed =
                operation.outcome() == Outcome.FAIL && operation.function().equals("cas");
        return failed ? operation.ended(Outcome.OK, false) : operation;
    }
}
