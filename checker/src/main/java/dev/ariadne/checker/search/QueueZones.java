package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.QueueModel;
import dev.ariadne.checker.model.QueueModel.Turn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for an initially empty queue in which each element is enqueued once and each dequeue reports its
 * element.
 *
 * <p>A valid order exists if and only if all of these hold, where "before" and "after" refer to real time:
 *
 * <ul>
 *   <li>Rule 1: no dequeue completes before the enqueue of its element is invoked.
 *   <li>Rule 2: no element is dequeued twice.
 *   <li>Rule 3, for FIFO queues: if {@code a} is enqueued before {@code b} and {@code b} is dequeued, then {@code a} is
 *       dequeued too, and not after {@code b}.
 * </ul>
 *
 * <p>These are the patterns of Henzinger, Sezgin and Vafeiadis (2013, §4), except for empty dequeues, which {@link
 * QueueGaps} handles. In an unordered queue each element is independent, so rules 1 and 2 suffice.
 *
 * <p>For a FIFO queue, assume that no dequeue begins before its enqueue. Given rule 1, this excludes no order and does
 * not affect rule 3. Say that {@code a} precedes {@code b} if it is enqueued or dequeued before {@code b}, where an
 * element that is never dequeued counts as dequeued last. A shortest cycle in this relation alternates between enqueue
 * order and dequeue order. Suppose that it is longer than two, with {@code a} enqueued before {@code b}, {@code b}
 * dequeued before {@code c}, and {@code c} enqueued before {@code d}. In an interval order, {@code a} is then enqueued
 * before {@code d}, or {@code c} is enqueued before {@code b}. Either case gives a shorter cycle. A cycle of length two
 * violates rule 3. The elements can therefore be ordered, and {@link QueueOrder} derives an order of the operations.
 *
 * <p>Rule 3 first fails when {@code b} has been dequeued and no dequeue of {@code a} has been invoked, because the
 * checker may choose whether an open dequeue takes effect. A dequeue of an unknown element may be omitted from the
 * order, but it may also be the only way to explain the history. If there are such dequeues, this class can prove that
 * an order exists but cannot prove a violation. It leaves the remaining cases to {@link QueueGaps}.
 */
final class QueueZones implements FastPath {
    private static final int NONE = -1;

    @Override
    public <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        if (!(model instanceof QueueModel<?> queue) || !queue.startsEmpty()) {
            return null;
        }
        Columns columns = new Columns(operations.size());
        if (!columns.addAll(queue, operations)) {
            return null;
        }
        CompletionClock completions = CompletionClock.of(columns.invoked, columns.completed);
        if (completions == null) {
            return null;
        }
        ObjectVerdict verdict = columns.findsNothing || columns.hasRivals
                ? null
                : new Sweep(columns, completions, queue.ordered()).run(operations, limits);
        return verdict == null ? new QueueGaps(columns, completions, queue.ordered()).run(operations, limits) : verdict;
    }

    /** The operations in numeric form, in order of invocation. */
    static final class Columns {
        final int[] invoked;

        /** The completion event of each operation, or {@code Integer.MAX_VALUE} if it has no response. */
        final int[] completed;

        /** The element that each operation enqueued or dequeued, or -1. */
        final int[] element;

        /** The enqueue of each element, or {@code NONE}. */
        final int[] putter;

        /** The first dequeue of each element, or {@code NONE}. */
        final int[] taker;

        private final ValueNumbers elements = new ValueNumbers();
        private int count;

        /** The indeterminate dequeues. */
        final List<Integer> lost = new ArrayList<>();

        /** Whether some dequeue found the queue empty. */
        boolean findsNothing;

        /** Whether two concurrent dequeues returned the same element. Either of them may be the valid one. */
        boolean hasRivals;

        Columns(int size) {
            invoked = new int[size];
            completed = new int[size];
            element = filled(size);
            putter = filled(size);
            taker = filled(size);
        }

        private static int[] filled(int length) {
            int[] cells = new int[length];
            Arrays.fill(cells, NONE);
            return cells;
        }

        int elements() {
            return elements.size();
        }

        /** Returns the number of operations that did not fail. */
        int count() {
            return count;
        }

        /** Returns false if this fast path does not apply to the operations. */
        boolean addAll(QueueModel<?> queue, List<Operation> operations) {
            int number = 0;
            for (Operation operation : operations) {
                invoked[number] = operation.invoked().event();
                completed[number] = operation.deadline();
                if (operation.outcome() == Outcome.FAIL) {
                    completed[number] = Integer.MAX_VALUE;
                } else {
                    count++;
                    if (!add(number, queue, queue.turn(operation))) {
                        return false;
                    }
                }
                number++;
            }
            return true;
        }

        private boolean add(int number, QueueModel<?> queue, Turn turn) {
            if (turn.puts() != null) {
                int put = elements.of(turn.puts());
                element[number] = put;
                boolean first = putter[put] == NONE;
                putter[put] = number;
                return first;
            }
            if (turn.takes() == null) {
                if (completed[number] == Integer.MAX_VALUE) {
                    lost.add(number);
                } else {
                    findsNothing = true;
                }
                return completed[number] == Integer.MAX_VALUE || queue.nilIsEmpty();
            }
            int taken = elements.of(turn.takes());
            element[number] = taken;
            if (taker[taken] == NONE) {
                taker[taken] = number;
            } else {
                hasRivals |= completed[taker[taken]] > invoked[number];
            }
            return true;
        }
    }

    /** Processes the completions in order, and stops at the first one that no order explains. */
    private static final class Sweep {
        private final Columns columns;
        private final CompletionClock completions;
        private final boolean ordered;

        /** For each element, whether its dequeue has completed. */
        private final boolean[] gone;

        /**
         * The elements whose enqueues have completed, in order of completion. {@link #arrivals} holds the corresponding
         * completions.
         */
        private final int[] arrived;

        private final int[] arrivals;
        private int arrivedCount;

        /** An index into {@code arrived}. Invariant: the dequeues of all earlier elements have been invoked. */
        private int waiting;

        Sweep(Columns columns, CompletionClock completions, boolean ordered) {
            this.columns = columns;
            this.completions = completions;
            this.ordered = ordered;
            this.gone = new boolean[columns.elements()];
            this.arrived = new int[columns.elements()];
            this.arrivals = new int[columns.elements()];
        }

        @Nullable
        ObjectVerdict run(List<Operation> operations, Limits limits) {
            for (int k = 0; k < completions.size(); k++) {
                int number = completions.operation(k);
                int element = columns.element[number];
                if (columns.putter[element] == number) {
                    arrived[arrivedCount] = element;
                    arrivals[arrivedCount++] = k;
                } else if (!take(element, k)) {
                    int event = columns.completed[number];
                    return !columns.lost.isEmpty() && ordered
                            ? null
                            : ObjectVerdict.notLinearizable(columns.count, columns.count, event);
                }
            }
            List<Operation> order = limits.order() ? new QueueOrder(columns, ordered).of(operations) : List.of();
            return ObjectVerdict.linearizable(columns.count, columns.count, order);
        }

        /** Processes a dequeue of {@code element} as completion {@code k}. Returns false if no valid order remains. */
        private boolean take(int element, int k) {
            int putter = columns.putter[element];
            if (putter == NONE || completions.before(putter) > k || gone[element]) {
                return false;
            }
            gone[element] = true;
            while (waiting < arrivedCount && isAsked(arrived[waiting], k)) {
                waiting++;
            }
            boolean overtakes = waiting < arrivedCount && arrivals[waiting] < completions.before(putter);
            return !(ordered && overtakes);
        }

        /** Returns whether a dequeue of {@code element} was invoked before completion {@code k}. */
        private boolean isAsked(int element, int k) {
            int taker = columns.taker[element];
            return taker != NONE && completions.before(taker) <= k;
        }
    }
}
