package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A depth-first search for an order of the operations. It never visits a configuration twice, because the possible
 * continuations depend only on the linearized operations and the state (Lowe 2016, §3). It follows one order at a time,
 * so it suits objects with too many states for a {@link FrontierEngine}.
 *
 * <p>The next operation must have been invoked before the first unexplained completion (Wing and Gong 1993). Successful
 * operations are tried first, in order of completion. Indeterminate ones are tried last, because they are optional.
 */
@Internal
public final class WingGongLowe implements Engine {
    @Override
    public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        Columns columns = new Columns(operations);
        return search(Problem.of(model, columns, EnumSet.allOf(Reduction.class)), columns, limits);
    }

    @Override
    public boolean showsAll(Model<?> model) {
        return model instanceof CellModel;
    }

    /** Checks a problem that was built from {@code columns}. */
    static ObjectVerdict search(Problem problem, Columns columns, Limits limits) {
        return search(problem, columns, limits, new Guide() {});
    }

    /** Searches with a guide. A guide may hide orders, so only the answer "linearizable" is reliable. */
    static ObjectVerdict search(Problem problem, Columns columns, Limits limits, Guide guide) {
        return new Search(problem, columns, limits, guide).run();
    }

    /** Follows the search, and prunes it with knowledge that the model's states lack. The defaults prune nothing. */
    interface Guide {
        /** Returns whether to try operations in order of invocation, instead of the order of completion. */
        default boolean triesOldestFirst() {
            return false;
        }

        /** Records that an operation was linearized. Returns false if the search should undo that at once. */
        default boolean enter(int operation) {
            return true;
        }

        /** Records that the latest operation was undone. */
        default void leave(int operation) {}

        /** Returns a non-negative number that is equal for states with the same continuations. */
        default int classOf(int state) {
            return state;
        }
    }

    private static final class Search {
        private static final int NONE = -1;

        private final Problem problem;
        private final Columns columns;
        private final Limits limits;
        private final Guide guide;
        private final boolean triesOldestFirst;

        /** The slot of each operation, which is unique while the operation is open. */
        private final int[] slotOf;

        /** The operation in each slot at {@link #time}, or {@link #NONE}. */
        private final int[] operationAt;

        /** The slots of the open operations that are linearized. */
        private final long[] linearized;

        private final VisitedConfigurations visited;

        /** The time of the first completion that is not linearized. */
        private int time;

        private int state;

        /** The {@link #urgency} of the last candidate tried in this configuration. */
        private long cursor = -1;

        // ---- the current path, indexed by depth

        private int[] chosen = new int[64];
        private int[] timeBefore = new int[64];
        private int[] stateBefore = new int[64];
        private int depth;

        /** The greatest {@link #time} reached. Invariant: some order explains all completions before it. */
        private int deepest;

        private long steps;

        Search(Problem problem, Columns columns, Limits limits, Guide guide) {
            this.guide = guide;
            triesOldestFirst = guide.triesOldestFirst();
            this.problem = problem;
            this.columns = columns;
            this.limits = limits;
            state = problem.initial;
            slotOf = new int[columns.size];
            int slots = assignSlots();
            operationAt = new int[slots];
            Arrays.fill(operationAt, NONE);
            linearized = new long[(slots + Long.SIZE - 1) / Long.SIZE];
            visited = new VisitedConfigurations(linearized.length);
        }

        /** Assigns a slot to every operation, and returns the number of slots needed. */
        private int assignSlots() {
            int[] free = new int[columns.size];
            int released = 0;
            int slots = 0;
            for (int event : columns.events) {
                if (event < 0) {
                    free[released++] = slotOf[~event];
                } else if (!problem.dropped[event]) {
                    slotOf[event] = released > 0 ? free[--released] : slots++;
                }
            }
            return slots;
        }

        ObjectVerdict run() {
            explain();
            while (time < columns.events.length) {
                deepest = Math.max(deepest, time);
                int candidate = nextCandidate();
                if (candidate == NONE) {
                    if (!retreat()) {
                        return ObjectVerdict.notLinearizable(columns.size, steps, columns.recorded(deepest));
                    }
                } else if (steps == limits.steps()) {
                    return ObjectVerdict.unknown(
                            columns.size, steps, columns.recorded(deepest), "more than " + limits.steps() + " steps");
                } else {
                    steps++;
                    advance(candidate);
                }
            }
            return ObjectVerdict.linearizable(columns.size, steps, limits.order() ? order() : List.of());
        }

        /** Returns the operations on the current path, in order. */
        private List<Operation> order() {
            return Arrays.stream(chosen, 0, depth)
                    .mapToObj(number -> columns.operations[number])
                    .toList();
        }

        // ---- candidates

        /** Returns the next operation to try in this configuration, or {@link #NONE}. */
        private int nextCandidate() {
            long best = Long.MAX_VALUE;
            int candidate = NONE;
            for (int slot = 0; slot < operationAt.length; slot++) {
                int operation = operationAt[slot];
                if (operation != NONE && !isLinearized(slot)) {
                    long urgency = urgency(operation);
                    if (urgency > cursor && urgency < best) {
                        best = urgency;
                        candidate = operation;
                    }
                }
            }
            cursor = best;
            return candidate;
        }

        /** Returns an operation's priority. Lower values are tried first. */
        private long urgency(int operation) {
            if (triesOldestFirst) {
                return operation;
            }
            int completed = columns.completed[operation];
            return completed == Columns.NEVER ? (long) Columns.NEVER + operation : completed;
        }

        /**
         * Returns whether an older, equivalent indeterminate operation is still unused; see
         * {@link Reduction#EQUALS_IN_TURN}.
         */
        private boolean isPremature(int candidate) {
            for (int slot = 0; slot < operationAt.length; slot++) {
                int other = operationAt[slot];
                if (other != NONE
                        && other < candidate
                        && !columns.answered(other)
                        && !isLinearized(slot)
                        && problem.same(other, candidate)) {
                    return true;
                }
            }
            return false;
        }

        private boolean isLinearized(int slot) {
            return (linearized[slot >> 6] & 1L << slot) != 0;
        }

        // ---- advancing and backtracking

        /** Linearizes {@code candidate} if the model allows it and the resulting configuration is new. */
        private void advance(int candidate) {
            int next = problem.step(state, candidate);
            if (next == Problem.ILLEGAL) {
                return;
            }
            if (!columns.answered(candidate) && (next == state || isPremature(candidate))) {
                return; // the operation is optional, and may be more useful later
            }
            push(candidate);
            linearized[slotOf[candidate] >> 6] |= 1L << slotOf[candidate];
            state = next;
            explain();
            cursor = -1;
            if (!guide.enter(candidate) || !visited.add(time, guide.classOf(state), linearized)) {
                pop();
            }
        }

        private void push(int candidate) {
            if (depth == chosen.length) {
                chosen = Arrays.copyOf(chosen, 2 * depth);
                timeBefore = Arrays.copyOf(timeBefore, 2 * depth);
                stateBefore = Arrays.copyOf(stateBefore, 2 * depth);
            }
            chosen[depth] = candidate;
            timeBefore[depth] = time;
            stateBefore[depth] = state;
            depth++;
        }

        /** Advances to the first completion that is not linearized. */
        private void explain() {
            for (; time < columns.events.length; time++) {
                int event = columns.events[time];
                if (event >= 0) {
                    if (!problem.dropped[event]) {
                        operationAt[slotOf[event]] = event;
                    }
                } else if (isLinearized(slotOf[~event])) {
                    linearized[slotOf[~event] >> 6] ^= 1L << slotOf[~event];
                    operationAt[slotOf[~event]] = NONE;
                } else {
                    return;
                }
            }
        }

        /** Undoes the last choice, so that the search continues with the next candidate. */
        private void pop() {
            depth--;
            while (time > timeBefore[depth]) {
                int event = columns.events[--time];
                int slot = slotOf[event >= 0 ? event : ~event];
                if (event < 0) {
                    operationAt[slot] = ~event;
                    linearized[slot >> 6] |= 1L << slot;
                } else if (!problem.dropped[event]) {
                    operationAt[slot] = NONE;
                }
            }
            int candidate = chosen[depth];
            guide.leave(candidate);
            linearized[slotOf[candidate] >> 6] ^= 1L << slotOf[candidate];
            state = stateBefore[depth];
            cursor = urgency(candidate);
        }

        /**
         * Undoes the last choice. If that choice was a read, this also undoes the previous choice. No alternative can
         * succeed where the read failed, because a legal read could be moved to the front of that alternative. Returns
         * false if no choice is left.
         */
        private boolean retreat() {
            boolean onlyChoice = true;
            while (onlyChoice) {
                if (depth == 0) {
                    return false;
                }
                pop();
                onlyChoice = problem.reads[chosen[depth]];
            }
            return true;
        }
    }
}
