package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;

/** The input of a search in numeric form: operations, states, and the model's step function. */
abstract class Problem {
    /** The result of an illegal step. */
    static final int ILLEGAL = -1;

    /** The invocation time of each operation. */
    int[] invoked;

    /** The completion time of each operation, or {@link Columns#NEVER} if it is indeterminate. */
    int[] completed;

    /** Whether each operation is left out of the search, because no order needs it. */
    boolean[] dropped;

    /** Whether each operation is read-only. */
    boolean[] reads;

    /** Whether all operations and their outcomes are known in advance. */
    final boolean seesAhead;

    /** The state before any operation. */
    int initial;

    Problem(Columns columns) {
        invoked = columns.invoked;
        completed = columns.completed;
        seesAhead = columns.size > 0;
        this.dropped = new boolean[invoked.length];
        this.reads = new boolean[invoked.length];
    }

    /** Creates the problem for a complete history. */
    static <S> Problem of(Model<S> model, Columns columns, EnumSet<Reduction> reductions) {
        return model instanceof CellModel cells
                ? new CellProblem(cells, columns, reductions)
                : new ModelProblem<>(model, columns);
    }

    /** Creates an empty problem, to which {@link #set} adds operations. */
    static <S> Problem of(Model<S> model) {
        return of(model, new Columns(List.of()), EnumSet.noneOf(Reduction.class));
    }

    /** Defines or redefines operation {@code number}. The caller sets its times. */
    void set(int number, Operation operation) {
        if (number >= reads.length) {
            widen(Math.max(16, 2 * number));
        }
    }

    // ---- online checking

    /**
     * Updates the per-value statistics for an operation that was just invoked or redefined. Its times must already be
     * set.
     */
    void count(int operation) {}

    /**
     * Reverses {@link #count} before an operation is redefined. A value that the operation needed remains marked as
     * needed.
     */
    void discount(int operation) {}

    /** Copies the per-value statistics of {@code other}, which has the same model. */
    void countAs(Problem other) {}

    void widen(int capacity) {
        invoked = Arrays.copyOf(invoked, capacity);
        completed = Arrays.copyOf(completed, capacity);
        dropped = Arrays.copyOf(dropped, capacity);
        reads = Arrays.copyOf(reads, capacity);
    }

    /** Returns the number of states that have been numbered. */
    abstract int states();

    /** Translates a state number from {@code other}, which has the same model. */
    abstract int stateOf(Problem other, int number);

    /** Returns the state after {@code operation}, or {@link #ILLEGAL}. */
    abstract int step(int state, int operation);

    /** Returns whether two operations behave the same in every state. */
    abstract boolean same(int operation, int other);
}
