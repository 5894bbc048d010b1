package dev.ariadne.checker.search;

import java.util.Arrays;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a slot to each open operation, from its invocation to its completion. Slots are reused, so a set of open
 * operations is a bit mask that needs only as many bits as there are concurrent operations. This class also maintains
 * masks that classify the open operations.
 */
final class Slots {
    static final int NONE = -1;

    private Problem problem;

    /** The problem if it is a {@link CellProblem}, or null. */
    private @Nullable CellProblem cells;

    private final boolean eagerReads;
    private final boolean equalsInTurn;
    private final boolean unseenWrites;
    private final boolean neededValues;
    private int horizon;

    /** The number of words in a mask. */
    int words = 1;

    // ---- indexed by slot

    /** The operation in each slot, or {@link #NONE} if the slot is free. */
    int[] operationAt = new int[Long.SIZE];

    /** For each slot, the mask of equivalent operations that must be linearized first. */
    private long[] before = new long[Long.SIZE];

    /** The slot of each operation, which is kept after it completes. */
    private int[] slotOf;

    /**
     * The undo log for {@link #rewind}: an operation's number if it took a slot, or its bitwise complement if it left
     * one.
     */
    private int[] moves = new int[0];

    private int moved;
    private boolean recording;

    // ---- masks

    long[] occupied = new long[1];

    /** Indeterminate operations. */
    long[] lost = new long[1];

    /** Operations that are linearized as soon as they are legal. */
    long[] eager = new long[1];

    /** The operations that succeed before the lookahead limit. */
    long[] answering = new long[1];

    /**
     * The writes that need not be linearized once another write has been linearized, because that other write hides
     * them.
     */
    long[] unseen = new long[1];

    /** Operations that must precede some equivalent operation. */
    private long[] inTurn = new long[1];

    /** The operations that exclude a value, such as a failed compare-and-set. */
    long[] refusing = new long[1];

    /** The conditional writes, which expect or exclude a value. */
    long[] leading = new long[1];

    /** Operations that require a value. */
    private long[] demanding = new long[1];

    // ---- indexed by value; empty unless the model is a cell

    /** For each value, the mask of operations that require it and are possible in that state. */
    long[] requiring;

    /** The number of open writes of each value. */
    int[] openWriters;

    Slots(Problem problem, EnumSet<Reduction> reductions, int horizon) {
        this.problem = problem;
        this.cells = problem instanceof CellProblem these ? these : null;
        this.horizon = horizon;
        eagerReads = reductions.contains(Reduction.EAGER_READS);
        equalsInTurn = reductions.contains(Reduction.EQUALS_IN_TURN);
        unseenWrites = reductions.contains(Reduction.UNSEEN_WRITES);
        neededValues = reductions.contains(Reduction.NEEDED_VALUES);
        slotOf = new int[problem.invoked.length];
        requiring = new long[cells == null ? 0 : cells.values + 1];
        openWriters = new int[cells == null ? 0 : cells.values];
        Arrays.fill(operationAt, NONE);
    }

    int slot(int operation) {
        return slotOf[operation];
    }

    boolean isEager(int slot) {
        return (eager[slot >> 6] & 1L << slot) != 0;
    }

    boolean isUnseen(int slot) {
        return (unseen[slot >> 6] & 1L << slot) != 0;
    }

    boolean isLost(int slot) {
        return (lost[slot >> 6] & 1L << slot) != 0;
    }

    /** Returns one word of the mask of equivalent operations that must precede the one in a slot. */
    long before(int slot, int word) {
        return before[slot * words + word];
    }

    /**
     * Returns one word of the mask of operations that either require {@code state} or require no particular value.
     * {@code state} may be the special state that represents all values that no longer matter.
     */
    long content(int state, int word) {
        return cells == null ? -1L : requiring[state * words + word] | ~demanding[word];
    }

    /**
     * Returns one word of the mask of operations that exclude {@code value}, which may be the state that stands for all
     * values that no longer matter.
     */
    long refusing(CellProblem cells, int value, int word) {
        long those = 0;
        for (long rest = refusing[word]; rest != 0; rest &= rest - 1) {
            if (cells.refuses[operationAt[word * Long.SIZE + Long.numberOfTrailingZeros(rest)]] == value) {
                those |= Long.lowestOneBit(rest);
            }
        }
        return those;
    }

    /** Returns whether an open operation expects or excludes {@code value}. */
    boolean isObserved(CellProblem cells, int value) {
        for (int word = 0; word < words; word++) {
            if ((requiring[value * words + word] | refusing(cells, value, word)) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns one word of the mask of writes that linearizing {@code operation} would hide. */
    long hidden(CellProblem cells, int operation, int word) {
        if (cells.refuses[operation] == CellProblem.NONE) {
            return unseen[word];
        }
        long those = 0;
        for (long rest = unseen[word]; rest != 0; rest &= rest - 1) {
            if (cells.hides(operation, operationAt[word * Long.SIZE + Long.numberOfTrailingZeros(rest)])) {
                those |= Long.lowestOneBit(rest);
            }
        }
        return those;
    }

    // ---- taking and releasing slots

    /** Assigns and returns a slot for an operation. This may increase {@link #words}. */
    int take(int operation) {
        makeRoom(operation);
        int word = 0;
        while (occupied[word] == -1L) {
            word++;
            if (word == words) {
                widen();
            }
        }
        int slot = word * Long.SIZE + Long.numberOfTrailingZeros(~occupied[word]);
        slotOf[operation] = slot;
        put(operation, slot);
        record(operation);
        return slot;
    }

    private void put(int operation, int slot) {
        int word = slot >> 6;
        long bit = 1L << slot;
        occupied[word] |= bit;
        operationAt[slot] = operation;
        int completed = problem.completed[operation];
        if (completed == Columns.NEVER) {
            lost[word] |= bit;
        }
        if (eagerReads && problem.reads[operation]) {
            eager[word] |= bit;
        } else if (equalsInTurn) {
            takeTurns(operation, slot);
        }
        if (cells != null) {
            note(cells, operation, word, bit);
            lookAhead(cells, operation, word, bit);
        }
    }

    /** Adds the operation to the per-value masks and counts. */
    private void note(CellProblem cells, int operation, int word, long bit) {
        int required = cells.requires[operation];
        if (required != CellProblem.NONE) {
            demanding[word] |= bit;
            if (required != cells.refuses[operation]) {
                requiring[required * words + word] |= bit;
            }
        }
        if (cells.refuses[operation] != CellProblem.NONE) {
            refusing[word] |= bit;
        }
        if (!problem.reads[operation] && !cells.isBlind(operation)) {
            leading[word] |= bit;
        }
        if (cells.leaves[operation] != CellProblem.NONE) {
            openWriters[cells.leaves[operation]]++;
        }
    }

    /** Records whether the operation completes before the lookahead limit, and whether another write may mask it. */
    private void lookAhead(CellProblem cells, int operation, int word, long bit) {
        if (problem.completed[operation] == Columns.NEVER) {
            return;
        }
        if (problem.completed[operation] <= horizon) {
            answering[word] |= bit;
        }
        if (unseenWrites && cells.isBlind(operation) && !isNeeded(cells, cells.leaves[operation])) {
            unseen[word] |= bit;
        }
    }

    /**
     * Adopts the problem's new lookahead limit. Values are kept alive only for operations that complete by that time.
     */
    void lookTo(int newHorizon) {
        horizon = newHorizon;
        Arrays.fill(answering, 0);
        Arrays.fill(unseen, 0);
        for (int slot = 0; slot < operationAt.length; slot++) {
            if (cells != null && operationAt[slot] != NONE) {
                lookAhead(cells, operationAt[slot], slot >> 6, 1L << slot);
            }
        }
    }

    /** Returns whether {@link Reduction#NEEDED_VALUES} forbids writing {@code value} unobserved. */
    private boolean isNeeded(CellProblem cells, int value) {
        return neededValues && cells.lastNeeded[value] >= 0 && cells.isUnique(value);
    }

    /** Orders the operation relative to equivalent open operations. */
    private void takeTurns(int operation, int slot) {
        if (cells != null && (problem.reads[operation] || openWriters[cells.leaves[operation]] == 0)) {
            return;
        }
        for (int word = 0; word < words; word++) {
            for (long rest = occupied[word]; rest != 0; rest &= rest - 1) {
                int other = word * Long.SIZE + Long.numberOfTrailingZeros(rest);
                if (other != slot && problem.same(operation, operationAt[other])) {
                    takeTurns(operation, slot, operationAt[other], other);
                }
            }
        }
    }

    private void takeTurns(int operation, int slot, int other, int otherSlot) {
        int end = problem.completed[operation];
        int otherEnd = problem.completed[other];
        boolean bothLost = end == Columns.NEVER && otherEnd == Columns.NEVER;
        if (!bothLost && !problem.seesAhead) {
            return;
        }
        boolean isLater = end == otherEnd ? problem.invoked[operation] > problem.invoked[other] : end > otherEnd;
        int first = isLater ? otherSlot : slot;
        int second = isLater ? slot : otherSlot;
        before[second * words + (first >> 6)] |= 1L << first;
        inTurn[first >> 6] |= 1L << first;
    }

    /** Frees a slot. */
    void release(int slot) {
        record(~operationAt[slot]);
        remove(slot);
    }

    private void remove(int slot) {
        int word = slot >> 6;
        long others = ~(1L << slot);
        int operation = operationAt[slot];
        if (cells != null) {
            if (cells.requires[operation] != CellProblem.NONE) {
                requiring[cells.requires[operation] * words + word] &= others;
            }
            if (cells.leaves[operation] != CellProblem.NONE) {
                openWriters[cells.leaves[operation]]--;
            }
        }
        if ((inTurn[word] & ~others) != 0) {
            leaveTurns(word, others);
        }
        for (int each = slot * words; each < (slot + 1) * words; each++) {
            before[each] = 0;
        }
        occupied[word] &= others;
        lost[word] &= others;
        eager[word] &= others;
        answering[word] &= others;
        unseen[word] &= others;
        refusing[word] &= others;
        leading[word] &= others;
        demanding[word] &= others;
        operationAt[slot] = NONE;
    }

    /** Clears the bits outside {@code others} from one word of every {@link #before} mask. */
    private void leaveTurns(int word, long others) {
        for (int waiting = 0; waiting < words; waiting++) {
            for (long rest = occupied[waiting]; rest != 0; rest &= rest - 1) {
                int slot = waiting * Long.SIZE + Long.numberOfTrailingZeros(rest);
                before[slot * words + word] &= others;
            }
        }
        inTurn[word] &= others;
    }

    // ---- undo

    /** Starts the undo log for {@link #rewind}. */
    void startRecording() {
        recording = true;
    }

    private void record(int move) {
        if (recording) {
            if (moved == moves.length) {
                moves = Arrays.copyOf(moves, Math.max(64, 2 * moved));
            }
            moves[moved++] = move;
        }
    }

    /** Returns the length of the undo log. */
    int moved() {
        return moved;
    }

    /** Undoes moves until the log has length {@code toMoved}. */
    void rewind(int toMoved) {
        while (moved > toMoved) {
            int move = moves[--moved];
            if (move >= 0) {
                remove(slotOf[move]);
            } else {
                put(~move, slotOf[~move]);
            }
        }
    }

    /** Discards the first {@code first} entries of the undo log. */
    void keep(int first) {
        moved -= first;
        System.arraycopy(moves, first, moves, 0, moved);
    }

    // ---- capacity

    /** Grows the arrays for online checking. An offline problem has its full size from the start. */
    private void makeRoom(int operation) {
        if (operation >= slotOf.length) {
            slotOf = Arrays.copyOf(slotOf, problem.invoked.length);
        }
        if (cells != null && cells.values > openWriters.length) {
            openWriters = Arrays.copyOf(openWriters, 2 * cells.values);
            requiring = Arrays.copyOf(requiring, (openWriters.length + 1) * words);
        }
    }

    private void widen() {
        int wider = 2 * words;
        requiring = wide(requiring, requiring.length / words);
        before = wide(before, 2 * operationAt.length);
        inTurn = Arrays.copyOf(inTurn, wider);
        occupied = Arrays.copyOf(occupied, wider);
        lost = Arrays.copyOf(lost, wider);
        eager = Arrays.copyOf(eager, wider);
        answering = Arrays.copyOf(answering, wider);
        unseen = Arrays.copyOf(unseen, wider);
        refusing = Arrays.copyOf(refusing, wider);
        leading = Arrays.copyOf(leading, wider);
        demanding = Arrays.copyOf(demanding, wider);
        int slots = operationAt.length;
        operationAt = Arrays.copyOf(operationAt, 2 * slots);
        Arrays.fill(operationAt, slots, 2 * slots, NONE);
        words = wider;
    }

    /**
     * Returns a copy of an array of masks. The copy has {@code rows} masks, and each mask has twice as many words as
     * before.
     */
    private long[] wide(long[] masks, int rows) {
        long[] wide = new long[rows * 2 * words];
        for (int at = 0; at < masks.length; at++) {
            wide[at / words * 2 * words + at % words] = masks[at];
        }
        return wide;
    }

    /** Copies {@code other}, which must have the same problem. */
    void copyOf(Slots other) {
        words = other.words;
        operationAt = copy(other.operationAt, operationAt);
        before = copy(other.before, before);
        inTurn = copy(other.inTurn, inTurn);
        slotOf = copy(other.slotOf, slotOf);
        occupied = copy(other.occupied, occupied);
        lost = copy(other.lost, lost);
        eager = copy(other.eager, eager);
        answering = copy(other.answering, answering);
        unseen = copy(other.unseen, unseen);
        refusing = copy(other.refusing, refusing);
        leading = copy(other.leading, leading);
        demanding = copy(other.demanding, demanding);
        requiring = copy(other.requiring, requiring);
        openWriters = copy(other.openWriters, openWriters);
    }

    private static int[] copy(int[] from, int[] to) {
        if (to.length != from.length) {
            return from.clone();
        }
        System.arraycopy(from, 0, to, 0, from.length);
        return to;
    }

    private static long[] copy(long[] from, long[] to) {
        if (to.length != from.length) {
            return from.clone();
        }
        System.arraycopy(from, 0, to, 0, from.length);
        return to;
    }

    /** Switches to a problem with different state numbers and the same operation numbers. */
    void renumber(Problem other) {
        problem = other;
        if (other instanceof CellProblem these) {
            cells = these;
            openWriters = new int[these.values];
            requiring = new long[(these.values + 1) * words];
            for (int slot = 0; slot < operationAt.length; slot++) {
                if (operationAt[slot] != NONE) {
                    note(these, operationAt[slot], slot >> 6, 1L << slot);
                }
            }
        }
    }
}
