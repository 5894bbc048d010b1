package dev.ariadne.checker.report;

import dev.ariadne.checker.model.Cell;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Answers queries about a history in which all but a few operations are relaxed, as defined in {@link Core}. */
final class RelaxedHistory<S> {
    /** Whether a valid order exists. */
    enum Order {
        EXISTS,
        NONE,
        /** The budget ran out. */
        UNKNOWN
    }

    private static final int NONE = -1;

    /**
     * A query that takes more steps than this triggers the creation of checkpoints. The last checkpoint lies
     * {@link #NEAR} events from the end. Each earlier checkpoint is {@link #APART} times as far from the end as the one
     * after it.
     */
    private static final int STEPS_MANY = 4_000;

    /** The number of events that can be skipped in about the time of one step. */
    private static final int EVENTS_PER_STEP = 8;

    private static final int NEAR = 512;
    private static final int APART = 4;

    private final Model<S> model;
    private final Prefix prefix;

    /** The model if the object holds a single value, and null otherwise. */
    private final @Nullable CellModel cells;

    /** For a single-value object, the last operation that writes each value. */
    private final Map<Cell, Integer> leaving = new LinkedHashMap<>();

    /**
     * For a single-value object, maps each operation to the previous operation that writes the same value, or to
     * {@link #NONE}.
     */
    private final int[] leavingBefore;

    /**
     * The operations that may change the state. A valid order may need any of them, unless the object holds a single
     * value.
     */
    private final BitSet changing = new BitSet();

    /** The checkpoint from which any query can start. All operations up to {@link #since} are needed. */
    private final Checkpoint<S> first;

    /** The event up to which every successful operation is required to take effect. */
    private final int since;

    /**
     * The checkpoints, by step. A query can start from a checkpoint if the query requires no operation between
     * {@link #since} and that checkpoint.
     */
    private final NavigableMap<Integer, Checkpoint<S>> later = new TreeMap<>();

    /**
     * Whether some query was long enough to justify checkpoints. {@link #isDivided} is true once they have been
     * created.
     */
    private boolean isLong;

    private boolean isDivided;

    private final long stepsToDivide;
    private long steps;

    /**
     * A checkpoint: the search state shared by all queries that start here.
     *
     * @param steps the number of invocations and completions before this checkpoint
     * @param slots the slot of each operation
     * @param begun the operations that occupy a slot
     */
    @SuppressWarnings("ArrayRecordComponent") // checkpoints are never compared
    private record Checkpoint<S>(int steps, Frontier<S> frontier, int[] slots, BitSet begun) {}

    RelaxedHistory(Model<S> model, Prefix prefix) {
        this(model, prefix, 0, 0, 0);
    }

    /**
     * Prepares queries about a history. Operations that complete up to event {@code since} are never relaxed. If
     * {@code since} is 0, any operation may be relaxed.
     *
     * @param stepsToBegin the budget for reaching that event
     * @param stepsToDivide the additional budget for creating checkpoints
     */
    RelaxedHistory(Model<S> model, Prefix prefix, int since, long stepsToBegin, long stepsToDivide) {
        this.model = model;
        this.prefix = prefix;
        this.stepsToDivide = stepsToDivide;
        for (int number = 0; number < prefix.size(); number++) {
            changing.set(number, !model.readOnly(prefix.operation(number)));
        }
        this.since = since;
        this.first = first(stepsToBegin);
        this.cells = model instanceof CellModel these ? these : null;
        this.leavingBefore = new int[cells == null ? 0 : prefix.size()];
        for (int number = 0; number < leavingBefore.length; number++) {
            Cell left = access(number).leaves();
            Integer before = left == null ? null : leaving.put(left, number);
            leavingBefore[number] = before == null ? NONE : before;
        }
    }

    private CellModel.Access access(int number) {
        return Objects.requireNonNull(cells).access(prefix.operation(number));
    }

    /** Returns the steps used by all queries so far, counting model steps, invocations and completions. */
    long steps() {
        return steps;
    }

    /** Returns the steps used before the first query. */
    long stepsToBegin() {
        return first.frontier.steps();
    }

    private Checkpoint<S> first(long stepBudget) {
        Frontier<S> frontier = new Frontier<>(model, stepBudget);
        Checkpoint<S> none = new Checkpoint<>(0, frontier, new int[prefix.size()], new BitSet());
        int end = 0;
        while (since > 0 && end < prefix.steps() && prefix.eventAt(end) <= since) {
            end++;
        }
        return play(none, frontier, prefix.completed(), changing, end);
    }

    /**
     * Advances from a checkpoint to step {@code end}. It applies the required operations, and the optional ones that a
     * valid order might use.
     */
    private Checkpoint<S> play(Checkpoint<S> from, Frontier<S> frontier, BitSet needed, BitSet useful, int end) {
        int[] slots = from.slots.clone();
        BitSet begun = (BitSet) from.begun.clone();
        int step = from.steps;
        for (; step < end && !frontier.gaveUp() && !frontier.isEmpty(); step++) {
            int number = prefix.numberAt(step);
            if (prefix.isCompletion(step)) {
                if (begun.get(number)) {
                    begun.clear(number);
                    frontier.complete(slots[number]);
                }
            } else if (needed.get(number) || useful.get(number)) {
                begun.set(number);
                slots[number] = frontier.invoke(prefix.operation(number), needed.get(number));
            }
        }
        return new Checkpoint<>(step, frontier, slots, begun);
    }

    /** Returns whether the {@code needed} operations and some subset of the other operations have a valid order. */
    Order order(BitSet needed, long stepBudget) {
        if (first.frontier.gaveUp()) {
            return Order.UNKNOWN;
        }
        if (isLong && !isDivided) {
            isDivided = true;
            divide();
        }
        Map.Entry<Integer, Checkpoint<S>> close = later.floorEntry(firstNeeded(needed));
        Checkpoint<S> from = close == null ? first : close.getValue();
        Frontier<S> frontier = from.frontier.fork(stepBudget);
        from.begun.stream()
                .filter(number -> prefix.isCompleted(number) && !needed.get(number))
                .forEach(number -> frontier.relax(from.slots[number]));
        play(from, frontier, needed, close == null ? useful(needed) : changing, prefix.steps());
        steps += frontier.steps() + (prefix.steps() - from.steps) / EVENTS_PER_STEP;
        isLong |= frontier.steps() > STEPS_MANY;
        if (frontier.gaveUp()) {
            return Order.UNKNOWN;
        }
        return frontier.isEmpty() ? Order.NONE : Order.EXISTS;
    }

    /** Returns the step at which the first needed operation is invoked, ignoring operations that every query needs. */
    private int firstNeeded(BitSet needed) {
        return needed.stream()
                .filter(this::isLate)
                .map(prefix::invocation)
                .min()
                .orElse(prefix.steps());
    }

    private boolean isLate(int number) {
        return prefix.operation(number).deadline() > since;
    }

    /** Runs through the history with every operation optional, as far as the budget allows, and saves checkpoints. */
    private void divide() {
        Frontier<S> frontier = first.frontier.fork(stepsToDivide);
        first.begun.stream().filter(prefix::isCompleted).forEach(number -> frontier.relax(first.slots[number]));
        Checkpoint<S> at = first;
        int longest = NEAR;
        while (prefix.steps() - longest > first.steps) {
            longest *= APART;
        }
        for (int rest = longest / APART; rest >= NEAR && !frontier.gaveUp(); rest /= APART) {
            at = play(at, frontier, new BitSet(), changing, prefix.steps() - rest);
            if (!frontier.gaveUp()) {
                Frontier<S> here = frontier.fork(0);
                later.put(at.steps, new Checkpoint<>(at.steps, here, at.slots, at.begun));
            }
        }
        steps += frontier.steps();
    }

    /**
     * Returns the optional operations that a valid order might use.
     *
     * <p>A read-only operation is never useful. For a single-value object, a write is useful only if its value is
     * required by a needed operation or by another useful write. To see why, remove all other writes from a valid
     * order. Each operation that requires a value gets it from the preceding write, and that write was not removed. If
     * an operation accepts any value except one, every write is useful.
     */
    BitSet useful(BitSet needed) {
        BitSet useful = cells == null ? (BitSet) changing.clone() : suppliers(needed);
        useful.andNot(needed);
        return useful;
    }

    /** Returns the operations that write a value that the needed operations require, directly or indirectly. */
    private BitSet suppliers(BitSet needed) {
        BitSet suppliers = new BitSet();
        Deque<Integer> asking = new ArrayDeque<>();
        needed.stream().filter(this::isLate).forEach(asking::add);
        Set<Cell> asked = new LinkedHashSet<>();
        while (!asking.isEmpty()) {
            CellModel.Access access = access(asking.remove());
            if (access.refuses() != null && access.requires() == null) {
                return (BitSet) changing.clone();
            }
            Cell value = access.requires();
            if (value != null && asked.add(value)) {
                int number = leaving.getOrDefault(value, NONE);
                for (; number != NONE; number = leavingBefore[number]) {
                    asking.add(number);
                    suppliers.set(number);
                }
            }
        }
        return suppliers;
    }
}
