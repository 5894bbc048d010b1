package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Cell;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.CellModel.Access;
import java.util.Arrays;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * A search problem for an object that holds one value. Each value has a number, which serves as the state. An operation
 * may <em>require</em> that the object holds a certain value, may <em>refuse</em> a value, as a failed compare-and-set
 * does, and may <em>leave</em> a new value. This allows the lookahead on which most {@link Reduction}s rely.
 */
final class CellProblem extends Problem {
    /** Marks an operation that requires no value, excludes no value or writes no value. */
    static final int NONE = -1;

    /**
     * For each operation: the value that it requires, the value that it refuses and the value that it writes, or
     * {@link #NONE}.
     */
    int[] requires;

    int[] refuses;
    int[] leaves;

    /**
     * The number of values. The same number is the ID of the one state that stands for all values that no longer
     * matter; see {@link Reduction#DEAD_VALUES}.
     */
    int values;

    /**
     * For each value, the time of the last invocation of an operation that expects the object to hold, or not to hold,
     * that value. It is -1 if there is none.
     */
    final int[] lastObserved;

    /** For each value, the number of operations that write it. The initial state counts as one. */
    private int[] writers;

    /**
     * The time of the last invocation of an operation that excludes a value, such as a failed compare-and-set, or -1.
     */
    final int lastRefused;

    /**
     * For each value, the invocation time of the last operation that requires the value and completes by the horizon
     * (see {@link #needBy}), or -1.
     */
    int[] lastNeeded;

    /**
     * For each compare-and-set, the invocation time of the last write of its expected value, or -1. Only writes that
     * are invoked before the compare-and-set completes are considered. Empty if there are no such operations, or if
     * lookahead is not possible.
     */
    private int[] renewed = new int[0];

    private int needBy = Columns.NEVER;

    /** Whether some successful operation replaces the value that it expects, as a compare-and-set does. */
    private boolean swaps;

    /** The number of operations, if {@link #seesAhead} is true. */
    private final int size;

    private final CellModel model;
    private final ValueNumbers numbers = new ValueNumbers();

    CellProblem(CellModel model, Columns columns, EnumSet<Reduction> reductions) {
        super(columns);
        this.model = model;
        size = columns.size;
        requires = new int[size];
        refuses = new int[size];
        leaves = new int[size];
        initial = number(model.initial());
        for (int operation = 0; operation < size; operation++) {
            fill(operation, columns.operations[operation]);
        }
        for (int failed = size; failed < columns.operations.length; failed++) {
            model.access(columns.operations[failed]); // throws if the operation is malformed
        }
        values = numbers.size();
        writers = new int[values];
        lastObserved = new int[values + 1];
        lastNeeded = new int[values + 1];
        Arrays.fill(lastObserved, -1);
        Arrays.fill(lastNeeded, -1);
        writers[initial]++;
        lastRefused = observe();
        if (reductions.contains(Reduction.UNREAD_LOST_WRITES) && lastRefused < 0) {
            dropUnreadLostWrites();
        }
        if (reductions.contains(Reduction.NEEDED_VALUES) && swaps) {
            noteRenewals(columns.events);
        }
    }

    @Override
    void set(int number, Operation operation) {
        super.set(number, operation);
        fill(number, operation);
        values = numbers.size();
        makeRoom();
    }

    private void makeRoom() {
        if (values > writers.length) {
            int known = lastNeeded.length;
            writers = Arrays.copyOf(writers, 2 * values);
            lastNeeded = Arrays.copyOf(lastNeeded, 2 * values + 1);
            Arrays.fill(lastNeeded, known, lastNeeded.length, -1);
        }
    }

    @Override
    void count(int operation) {
        if (leaves[operation] != NONE) {
            writers[leaves[operation]]++;
        }
        if (requires[operation] != NONE && answers(operation)) {
            lastNeeded[requires[operation]] = Math.max(lastNeeded[requires[operation]], invoked[operation]);
        }
    }

    @Override
    void discount(int operation) {
        if (leaves[operation] != NONE) {
            writers[leaves[operation]]--;
        }
    }

    @Override
    void countAs(Problem other) {
        CellProblem before = (CellProblem) other;
        for (int value = 0; value < values; value++) {
            int known = before.numbers.of(numbers.value(value));
            writers[value] = before.writers[known];
            lastNeeded[value] = before.lastNeeded[known];
        }
    }

    @Override
    void widen(int capacity) {
        super.widen(capacity);
        requires = Arrays.copyOf(requires, capacity);
        refuses = Arrays.copyOf(refuses, capacity);
        leaves = Arrays.copyOf(leaves, capacity);
    }

    private void fill(int operation, Operation recorded) {
        Access access = model.access(recorded);
        int required = number(access.requires());
        int refused = number(access.refuses());
        int left = number(access.leaves());
        requires[operation] = required;
        // An operation that requires one value already excludes all others.
        refuses[operation] = required != NONE && required != refused ? NONE : refused;
        leaves[operation] = left == required ? NONE : left;
        reads[operation] = leaves[operation] == NONE;
        dropped[operation] = reads[operation] && !recorded.ok();
    }

    private int number(@Nullable Cell cell) {
        return cell == null ? NONE : numbers.of(cell.value());
    }

    /**
     * Indexes the operations that observe, need and write each value. Returns the last time at which a value is
     * refused.
     */
    private int observe() {
        int refused = -1;
        for (int operation = 0; operation < size; operation++) {
            if (dropped[operation]) {
                continue;
            }
            int time = invoked[operation];
            if (leaves[operation] != NONE) {
                writers[leaves[operation]]++;
            }
            if (requires[operation] != NONE) {
                lastObserved[requires[operation]] = time;
                if (answers(operation)) {
                    lastNeeded[requires[operation]] = time;
                    swaps |= leaves[operation] != NONE;
                }
            }
            if (refuses[operation] != NONE) {
                lastObserved[refuses[operation]] = time;
                refused = time;
            }
        }
        return refused;
    }

    private void dropUnreadLostWrites() {
        boolean some = false;
        for (int operation = 0; operation < size; operation++) {
            if (!answers(operation) && !dropped[operation]) {
                dropped[operation] = lastObserved[leaves[operation]] < 0;
                some |= !dropped[operation];
            }
        }
        if (some) {
            dropLostWritesBeyondObservers();
        }
    }

    private void dropLostWritesBeyondObservers() {
        int[] observers = new int[values];
        for (int operation = 0; operation < size; operation++) {
            if (requires[operation] != NONE && !dropped[operation]) {
                observers[requires[operation]]++;
            }
        }
        for (int operation = 0; operation < size; operation++) {
            if (!answers(operation) && !dropped[operation] && isBlind(operation)) {
                dropped[operation] = observers[leaves[operation]]-- <= 0;
            }
        }
    }

    private void noteRenewals(int[] events) {
        int[] left = new int[values];
        Arrays.fill(left, -1);
        renewed = new int[size];
        for (int time = 0; time < events.length; time++) {
            int operation = events[time] >= 0 ? events[time] : ~events[time];
            if (events[time] >= 0 && leaves[operation] != NONE) {
                left[leaves[operation]] = time;
            } else if (events[time] < 0 && requires[operation] != NONE) {
                renewed[operation] = left[requires[operation]];
            }
        }
    }

    /**
     * Returns whether a successful compare-and-set is open at {@code time}, and no further write of its expected value
     * is invoked before it completes.
     */
    boolean isLastChance(int operation, int time) {
        return leaves[operation] != NONE && renewed.length > 0 && renewed[operation] <= time;
    }

    /**
     * Sets the horizon, which limits the lookahead. The search keeps a value alive only for operations that complete by
     * that time.
     */
    void needBy(int horizon) {
        if (horizon == needBy) {
            return;
        }
        needBy = horizon;
        Arrays.fill(lastNeeded, -1);
        for (int operation = 0; operation < size; operation++) {
            int value = requires[operation];
            if (value != NONE && completed[operation] <= horizon && answers(operation)) {
                lastNeeded[value] = invoked[operation];
            }
        }
    }

    /**
     * Takes a search with {@code horizon} that failed at {@code time}, and returns an earlier horizon up to which the
     * history also has no valid order. Everything that the search pruned would also have been pruned with that horizon.
     * The result is {@code time} itself if no later operation influenced the search.
     */
    int misleading(int time, int horizon) {
        int[] later = new int[values];
        int[] open = new int[values];
        Arrays.fill(later, Columns.NEVER);
        for (int operation = 0; operation < size; operation++) {
            int value = requires[operation];
            int end = completed[operation];
            if (value != NONE && time < end && end <= horizon && answers(operation)) {
                boolean unique = isUnique(value);
                if (invoked[operation] <= time && (unique || isLastChance(operation, time))) {
                    open[value] = Math.max(open[value], end);
                } else if (unique) {
                    later[value] = Math.min(later[value], end);
                }
            }
        }
        int last = Math.max(time, misleading(initial, later, open));
        for (int operation = 0; operation < size && invoked[operation] <= time; operation++) {
            if (leaves[operation] != NONE) {
                last = Math.max(last, misleading(leaves[operation], later, open));
            }
        }
        return last;
    }

    /**
     * Returns the value's entry in {@code later}, or its entry in {@code open} if it has none. An operation that has
     * not been invoked yet needs its value at all earlier times, whereas an open operation may already have taken
     * effect.
     */
    private static int misleading(int value, int[] later, int[] open) {
        return later[value] == Columns.NEVER ? open[value] : later[value];
    }

    private boolean answers(int operation) {
        return completed[operation] != Columns.NEVER;
    }

    /** Returns, for each value, whether it may have been written before {@code time}. */
    boolean[] leftBefore(int time) {
        boolean[] left = new boolean[values];
        left[initial] = true;
        for (int operation = 0; operation < size && invoked[operation] < time; operation++) {
            if (leaves[operation] != NONE) {
                left[leaves[operation]] = true;
            }
        }
        return left;
    }

    /** Returns whether a value has at most one writer, counting the initial state. */
    boolean isUnique(int value) {
        return writers[value] <= 1;
    }

    /** Returns whether an operation writes without requiring a particular value. */
    boolean overwrites(int operation) {
        return leaves[operation] != NONE && requires[operation] == NONE;
    }

    /** Returns whether the write {@code other} can take effect unobserved immediately before {@code operation}. */
    boolean hides(int operation, int other) {
        return overwrites(operation) && refuses[operation] != leaves[other];
    }

    /** Returns whether an operation writes without any precondition. */
    boolean isBlind(int operation) {
        return overwrites(operation) && refuses[operation] == NONE;
    }

    @Override
    int states() {
        return numbers.size();
    }

    @Override
    int stateOf(Problem other, int number) {
        int state = numbers.of(((CellProblem) other).numbers.value(number));
        values = numbers.size();
        makeRoom();
        return state;
    }

    @Override
    int step(int state, int operation) {
        int required = requires[operation];
        if ((required != NONE && required != state) || refuses[operation] == state) {
            return ILLEGAL;
        }
        return leaves[operation] == NONE ? state : leaves[operation];
    }

    @Override
    boolean same(int operation, int other) {
        return requires[operation] == requires[other]
                && refuses[operation] == refuses[other]
                && leaves[operation] == leaves[other];
    }
}
