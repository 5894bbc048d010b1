package dev.ariadne.checker.search;

import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * Moves a {@link Frontier} across one completion. Starting from the configurations before the completion, it linearizes
 * sequences of open operations until the completing operation is finished.
 */
final class Expansion {
    private static final int NONE = Slots.NONE;
    private static final int ANY = -2;

    private Problem problem;

    /**
     * The problem if it is a {@link CellProblem}, or null. Most pruning rules apply only to such single-value objects.
     */
    private @Nullable CellProblem cells;

    private final boolean unseenWrites;
    private final boolean deadValues;
    private final boolean neededValues;

    private final Slots slots;
    private final @Nullable PathTree arena;

    /** The number of words in a mask of {@link #slots}. */
    private int words = 1;

    // ---- inputs, set by begin()

    private Configurations before;
    private int operation;
    private int slot;
    private int time;

    // ---- results and working state

    /** The configurations in which the completing operation is finished. */
    private Configurations next;

    /** The intermediate configurations on the way to {@link #next}. */
    private final Configurations seen;

    /**
     * The configuration under construction: the mask of linearized operations, followed by the mask of operations that
     * must still be linearized.
     */
    private long[] made = new long[2];

    /**
     * The operations that cannot take effect until the object holds the value that they require, in the current
     * configuration. Valid if {@link #waitingKnown} is true.
     */
    private long[] waiting = new long[1];

    /** The operations that exclude a value of the current configuration, and therefore need some other value. */
    private long[] refusing = new long[1];

    private boolean waitingKnown;

    /**
     * Whether configurations were merged into an over-approximation. A successful operation may then be in neither
     * mask.
     */
    private boolean blurred;

    private long budget;
    private long steps;

    Expansion(Problem problem, EnumSet<Reduction> reductions, Slots slots, long budget, @Nullable PathTree arena) {
        this.problem = problem;
        this.cells = problem instanceof CellProblem these ? these : null;
        unseenWrites = cells != null && reductions.contains(Reduction.UNSEEN_WRITES);
        deadValues = cells != null && reductions.contains(Reduction.DEAD_VALUES);
        neededValues = cells != null && reductions.contains(Reduction.NEEDED_VALUES);
        this.slots = slots;
        this.budget = budget;
        this.arena = arena;
        boolean minimal = reductions.contains(Reduction.ANTICHAIN);
        next = new Configurations(words, minimal);
        before = next;
        seen = new Configurations(words, minimal);
    }

    long steps() {
        return steps;
    }

    /** Sets the total step budget. */
    void setBudget(long stepsInAll) {
        budget = stepsInAll;
    }

    /** Returns whether some configurations may be unreachable; see {@link Configurations#setBlurring}. */
    boolean isBlurred() {
        return blurred;
    }

    void setBlurred(boolean is) {
        blurred = is;
    }

    /** Increases the number of words in a mask, and discards the results so far. */
    void setWords(int wider) {
        words = wider;
        made = new long[2 * words];
        waiting = new long[words];
        refusing = new long[words];
        next.reset(words);
        seen.reset(words);
    }

    /** Switches to a problem with different state numbers and the same operation numbers. */
    void renumber(Problem other) {
        problem = other;
        cells = other instanceof CellProblem these ? these : null;
    }

    /**
     * Starts the expansion for the completion of {@code completing} at {@code atTime}, from the configurations
     * {@code from}.
     */
    void begin(Configurations from, int completing, int atTime) {
        before = from;
        operation = completing;
        slot = slots.slot(completing);
        time = atTime;
    }

    /**
     * Returns whether the completing operation has already been linearized in every configuration, and clearing its
     * slot creates no duplicates.
     */
    boolean isNeedless() {
        for (int row = 0; row < before.size; row++) {
            if (before.isLive(row) && isDue(row)) {
                return false;
            }
        }
        return before.live == 1 || slots.isEager(slot);
    }

    /**
     * Returns whether a configuration must still linearize the completing operation, or could benefit from doing so.
     */
    private boolean isDue(int row) {
        return before.owes(row, slot) || (!slots.isEager(slot) && !before.uses(row, slot) && isWorthwhile(row));
    }

    /** Returns whether some remaining operation may observe the value that the completing operation writes. */
    private boolean isWorthwhile(int row) {
        if (cells == null) {
            return true;
        } else if (cells.leaves[operation] == CellProblem.NONE) {
            return false;
        }
        System.arraycopy(before.masks, before.offset(row), made, 0, 2 * words);
        return cells.lastRefused >= 0 || isObserved(cells, cells.leaves[operation]);
    }

    /**
     * Finds up to {@code enough} configurations in which the completing operation is finished. Returns false if the
     * budget runs out.
     */
    boolean run(int enough) {
        return run(enough, false);
    }

    /**
     * Like {@link #run(int)}, and optionally merges the results into an over-approximation; see {@link
     * Configurations#setBlurring}.
     */
    boolean run(int enough, boolean blurring) {
        next.clear();
        seen.clear();
        next.setBlurring(blurring);
        seen.setBlurring(blurring);
        for (int row = 0; row < before.size; row++) {
            if (before.isLive(row)) {
                depart(row);
            }
        }
        for (int row = 0; row < seen.size && next.size < enough; row++) {
            if (seen.isLive(row) && !expand(row, enough)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number of configurations that {@link #run} found, including dominated ones. */
    int found() {
        return next.size;
    }

    /**
     * Returns the configurations that {@link #run} found. The input set becomes this object's buffer for the next
     * expansion.
     */
    Configurations take() {
        Configurations found = next;
        next = before;
        return found;
    }

    /** Adds an input row to the results, to the intermediate configurations, or to both. */
    private void depart(int row) {
        boolean due = isDue(row);
        System.arraycopy(before.masks, before.offset(row), made, 0, 2 * words);
        if (due) {
            int added = seen.add(made, before.states[row]);
            if (added >= 0) {
                seen.nodes[added] = before.nodes[row];
            }
        }
        if (!before.owes(row, slot)) {
            arrive(before.states[row], row, NONE);
        }
    }

    /** Extends a row of {@link #seen} by each candidate operation. Returns false if the budget runs out. */
    private boolean expand(int row, int enough) {
        int only = neededValues && cells != null ? onlyWayOut(cells, row) : ANY;
        int offset = seen.offset(row);
        int state = seen.states[row];
        waitingKnown = false;
        for (int word = 0; word < words; word++) {
            long candidates =
                    slots.occupied[word] & ~slots.eager[word] & ~seen.masks[offset + word] & slots.content(state, word);
            for (; candidates != 0 && next.size < enough && seen.isLive(row); candidates &= candidates - 1) {
                int candidate = word * Long.SIZE + Long.numberOfTrailingZeros(candidates);
                boolean mayLeave = only == ANY || only == candidate || problem.reads[slots.operationAt[candidate]];
                if (mayLeave && (candidate == slot || isUseful(row, candidate)) && isItsTurn(row, candidate)) {
                    if (steps >= budget) {
                        return false;
                    }
                    steps++;
                    advance(row, candidate);
                }
            }
        }
        return true;
    }

    /**
     * If a later operation still needs the configuration's value, returns the slot of the only operation that may
     * overwrite that value, or NONE if no operation may. Otherwise returns {@link #ANY}.
     */
    private int onlyWayOut(CellProblem cells, int row) {
        int state = seen.states[row];
        if (state == cells.values) {
            return ANY;
        }
        boolean unique = cells.isUnique(state);
        if (unique && cells.lastNeeded[state] > time) {
            return NONE;
        } else if (!unique && slots.openWriters[state] > 0) {
            return ANY;
        }
        int only = ANY;
        int owed = seen.offset(row) + words;
        for (int word = 0; word < words; word++) {
            long needing = slots.requiring[state * words + word] & slots.answering[word] & seen.masks[owed + word];
            for (; needing != 0; needing &= needing - 1) {
                int needs = word * Long.SIZE + Long.numberOfTrailingZeros(needing);
                if (unique || cells.isLastChance(slots.operationAt[needs], time)) {
                    if (only != ANY) {
                        return NONE;
                    }
                    only = needs;
                }
            }
        }
        return only;
    }

    /** Returns false if an equivalent operation should be linearized first; see {@link Reduction#EQUALS_IN_TURN}. */
    private boolean isItsTurn(int row, int candidate) {
        boolean owed = seen.owes(row, candidate);
        int offset = seen.offset(row);
        for (int word = 0; word < words; word++) {
            long before = slots.before(candidate, word) & ~seen.masks[offset + word];
            if ((owed ? before & seen.masks[offset + words + word] : before) != 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns false if linearizing {@code candidate} before the completing operation gains nothing; see
     * {@link Reduction#UNSEEN_WRITES}.
     */
    private boolean isUseful(int row, int candidate) {
        if (!unseenWrites || cells == null) {
            return true;
        }
        int operation = slots.operationAt[candidate];
        int left = cells.leaves[operation];
        if (left == CellProblem.NONE || (seen.owes(row, candidate) && !cells.isBlind(operation))) {
            return true;
        }
        if (blurred && seen.owes(row, candidate) && !slots.isUnseen(candidate)) {
            return true; // no write hides it, and the operations that needed its value may already have completed
        }
        if (!waitingKnown) {
            findWaiting(cells, row);
            waitingKnown = true;
        }
        return isAwaited(left);
    }

    /**
     * Finds the operations that wait for a value in the configuration at {@code row}. They are the completing operation
     * and the operations that must still be linearized. A compare-and-set that writes an awaited value waits too, if it
     * is indeterminate or was required before configurations were merged.
     */
    private void findWaiting(CellProblem cells, int row) {
        int offset = seen.offset(row);
        System.arraycopy(seen.masks, offset + words, waiting, 0, words);
        waiting[slot >> 6] |= 1L << slot;
        findRefusing(cells, row);
        boolean more = true;
        while (more) {
            more = false;
            for (int word = 0; word < words; word++) {
                long rest = slots.leading[word] & ~seen.masks[offset + word] & ~waiting[word];
                for (; rest != 0; rest &= rest - 1) {
                    int slot = word * Long.SIZE + Long.numberOfTrailingZeros(rest);
                    if (isAwaited(cells.leaves[slots.operationAt[slot]])) {
                        waiting[word] |= 1L << slot;
                        more = true;
                    }
                }
            }
        }
    }

    /**
     * Finds the operations that exclude the configuration's value. Also finds those that exclude the value of an owed
     * write that another write could hide.
     */
    private void findRefusing(CellProblem cells, int row) {
        for (int word = 0; word < words; word++) {
            refusing[word] = 0;
            for (long rest = slots.refusing[word]; rest != 0; rest &= rest - 1) {
                int refused = cells.refuses[slots.operationAt[word * Long.SIZE + Long.numberOfTrailingZeros(rest)]];
                if (refused == seen.states[row] || owesUnseen(cells, row, refused)) {
                    refusing[word] |= Long.lowestOneBit(rest);
                }
            }
        }
    }

    private boolean owesUnseen(CellProblem cells, int row, int value) {
        int owed = seen.offset(row) + words;
        for (int word = 0; word < words; word++) {
            for (long rest = seen.masks[owed + word] & slots.unseen[word]; rest != 0; rest &= rest - 1) {
                if (cells.leaves[slots.operationAt[word * Long.SIZE + Long.numberOfTrailingZeros(rest)]] == value) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether some waiting operation waits for {@code value}. */
    private boolean isAwaited(int value) {
        for (int word = 0; word < words; word++) {
            if ((waiting[word] & (slots.requiring[value * words + word] | refusing[word])) != 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Linearizes {@code candidate}, and adds the result to {@link #next} if the completing operation is then finished.
     */
    private void advance(int row, int candidate) {
        int moving = slots.operationAt[candidate];
        int state = problem.step(seen.states[row], moving);
        CellProblem hiding = unseenWrites && cells != null && cells.overwrites(moving) ? cells : null;
        if (state == Problem.ILLEGAL || (slots.isLost(candidate) && hiding == null && state == seen.states[row])) {
            return; // an indeterminate operation is optional, and may be more useful later
        }
        System.arraycopy(seen.masks, seen.offset(row), made, 0, 2 * words);
        made[candidate >> 6] |= 1L << candidate;
        made[words + (candidate >> 6)] &= ~(1L << candidate);
        if (hiding != null) {
            for (int word = 0; word < words; word++) {
                made[words + word] &= ~slots.hidden(hiding, moving, word);
            }
        }
        readEagerly(state);
        boolean over = slots.isEager(slot) ? (made[words + (slot >> 6)] & 1L << slot) == 0 : candidate == slot;
        if (over) {
            arrive(state, row, candidate);
        } else {
            int added = seen.add(made, state);
            if (added >= 0 && arena != null) {
                seen.nodes[added] = extend(arena, row, candidate);
            }
        }
    }

    /** Linearizes the reads that are legal in {@code state}. */
    private void readEagerly(int state) {
        boolean byMask = cells != null && state != cells.values;
        for (int word = 0; word < words; word++) {
            long reads = made[words + word] & slots.eager[word];
            if (byMask) {
                made[words + word] &= ~(reads & slots.requiring[state * words + word]);
                reads &= slots.refusing[word];
            }
            for (; reads != 0; reads &= reads - 1) {
                int slot = word * Long.SIZE + Long.numberOfTrailingZeros(reads);
                if (problem.step(state, slots.operationAt[slot]) != Problem.ILLEGAL) {
                    made[words + word] &= ~(1L << slot);
                }
            }
        }
    }

    /** Adds the configuration under construction, in which the operation is finished, to {@link #next}. */
    private void arrive(int state, int row, int candidate) {
        made[slot >> 6] &= ~(1L << slot);
        made[words + (slot >> 6)] &= ~(1L << slot);
        int added = next.add(made, deadValues && cells != null ? orDead(cells, state) : state);
        if (added >= 0 && arena != null) {
            next.nodes[added] = candidate == NONE ? before.nodes[row] : extend(arena, row, candidate);
        }
    }

    /**
     * Returns {@code state} if some remaining operation observes it. Otherwise returns the single state that represents
     * all values that no longer matter.
     */
    private int orDead(CellProblem cells, int state) {
        return state == cells.values || isObserved(cells, state) ? state : cells.values;
    }

    /**
     * Returns whether a remaining operation may expect or exclude {@code value}, given the configuration under
     * construction.
     */
    private boolean isObserved(CellProblem cells, int value) {
        if (!cells.seesAhead || cells.lastObserved[value] > time) {
            return true;
        }
        for (int word = 0; word < words; word++) {
            long rest = made[words + word] | (slots.occupied[word] & ~slots.eager[word] & ~made[word]);
            if ((rest & (slots.requiring[value * words + word] | slots.refusing(cells, value, word))) != 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Records in the path tree that a configuration of {@link #seen} is followed by {@code candidate}, and then by the
     * reads that {@code candidate} made legal.
     */
    private int extend(PathTree arena, int row, int candidate) {
        int node = arena.add(seen.nodes[row], slots.operationAt[candidate], time);
        int owed = seen.offset(row) + words;
        for (int word = 0; word < words; word++) {
            long reads = seen.masks[owed + word] & ~made[words + word] & slots.eager[word];
            for (; reads != 0; reads &= reads - 1) {
                node = arena.add(node, slots.operationAt[word * Long.SIZE + Long.numberOfTrailingZeros(reads)], time);
            }
        }
        return node;
    }
}
