package dev.ariadne.checker.search;

import java.util.EnumSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All configurations that explain an object's events so far, as in just-in-time linearization (Lowe 2016, §5).
 *
 * <p>An invocation makes an operation available, and its completion makes it due. A configuration <em>owes</em> the
 * operation if it has not linearized it yet. Such a configuration is replaced by all configurations that it can reach
 * by linearizing a sequence of available operations that ends with the due operation. Apart from
 * {@link Reduction#EAGER_READS}, nothing is linearized earlier. The history is not linearizable if a completion leaves
 * no configuration.
 */
final class Frontier {
    /** The result of processing an event. */
    enum Move {
        DONE,
        /** No configuration is left. */
        STUCK,
        /** The budget ran out. */
        SPENT
    }

    private Problem problem;

    /**
     * The problem if it is a {@link CellProblem}, or null. Most pruning rules apply only to such single-value objects.
     */
    private @Nullable CellProblem cells;

    private final boolean forgetUnread;

    private final Slots slots;
    private final Expansion expansion;
    private final @Nullable PathTree arena;

    /** The number of words in a mask of {@link #slots}. */
    private int words = 1;

    private Configurations now;

    /** The time of the event that is being processed. */
    private int time;

    Frontier(Problem problem, EnumSet<Reduction> reductions, int horizon, long budget, @Nullable PathTree arena) {
        this.problem = problem;
        this.cells = problem instanceof CellProblem these ? these : null;
        forgetUnread = cells != null && reductions.contains(Reduction.UNREAD_LOST_WRITES);
        this.arena = arena;
        slots = new Slots(problem, reductions, horizon);
        expansion = new Expansion(problem, reductions, slots, budget, arena);
        now = new Configurations(words, reductions.contains(Reduction.ANTICHAIN));
        int row = now.add(new long[2 * words], problem.initial);
        now.nodes[row] = PathTree.ROOT;
    }

    long steps() {
        return expansion.steps();
    }

    /** Returns the time of the latest event. */
    int time() {
        return time;
    }

    /** Sets the total step budget. */
    void setBudget(long stepsInAll) {
        expansion.setBudget(stepsInAll);
    }

    /** Returns the {@link PathTree} node of a configuration that explains all events so far. */
    int node() {
        return now.nodes[firstLive()];
    }

    private int firstLive() {
        int row = 0;
        while (!now.isLive(row)) {
            row++;
        }
        return row;
    }

    // ---- invocations

    void invoke(int operation, int atTime) {
        time = atTime;
        if (problem.dropped[operation]) {
            return;
        }
        int slot = take(operation);
        if (slots.isEager(slot)) {
            readOrOwe(operation, slot);
        } else if (!slots.isLost(slot)) {
            for (int row = 0; row < now.size; row++) {
                now.owe(row, slot);
            }
        }
    }

    private int take(int operation) {
        int slot = slots.take(operation);
        if (slots.words > words) {
            words = slots.words;
            now.widen(words);
            expansion.setWords(words);
        }
        return slot;
    }

    /** Linearizes a read in the configurations where it is legal. The other configurations must linearize it later. */
    private void readOrOwe(int operation, int slot) {
        for (int row = 0; row < now.size; row++) {
            if (now.isLive(row)) {
                if (problem.step(now.states[row], operation) == Problem.ILLEGAL) {
                    now.owe(row, slot);
                } else if (arena != null) {
                    now.nodes[row] = arena.add(now.nodes[row], operation, time);
                }
            }
        }
    }

    // ---- starting in the middle of a history

    /** Sets the state of a new frontier's only configuration. */
    void beginIn(int state) {
        now.states[0] = state;
    }

    /** Adds an open operation. {@code over} is true if the only configuration has already linearized it. */
    void beginWith(int operation, boolean over) {
        if (!over || problem.dropped[operation]) {
            invoke(operation, problem.invoked[operation]);
            return;
        }
        int slot = take(operation);
        if (!problem.reads[operation]) {
            now.use(0, slot);
        }
    }

    /**
     * Restarts from an over-approximation of all configurations before the event at {@code atTime}. It creates one
     * configuration for each value that may have been written. In these configurations, no open operation is linearized
     * or required; see {@link Reduction#ANTICHAIN}.
     */
    void beginWithAll(CellProblem cells, int atTime) {
        long[] nothing = new long[2 * words];
        boolean[] left = cells.leftBefore(atTime);
        expansion.setBlurred(true);
        now.clear();
        now.add(nothing, cells.values);
        for (int value = 0; value < left.length; value++) {
            if (left[value] && (cells.lastObserved[value] > atTime || slots.isObserved(cells, value))) {
                now.add(nothing, value);
            }
        }
    }

    // ---- online checking

    /** Copies {@code other}, which must have the same problem. */
    void copyOf(Frontier other) {
        slots.copyOf(other.slots);
        expansion.setBlurred(other.expansion.isBlurred());
        now.copyOf(other.now);
        if (words != other.words) {
            words = other.words;
            expansion.setWords(words);
        }
    }

    /**
     * Gives each configuration a new {@link PathTree} node that holds its row number, so that later paths show where
     * they started.
     */
    void takeRoot() {
        for (int row = 0; row < now.size; row++) {
            now.nodes[row] = Objects.requireNonNull(arena).add(PathTree.ROOT, row, 0);
        }
    }

    /** Returns the state of a configuration. */
    int state(int row) {
        return now.states[row];
    }

    /**
     * Returns whether an open operation needs no further step in a configuration. For an indeterminate operation, this
     * is true only if it has been linearized.
     */
    boolean isOver(int row, int operation) {
        int slot = slots.slot(operation);
        return slots.isLost(slot) ? now.uses(row, slot) : !now.owes(row, slot);
    }

    /** Switches to a problem with different state numbers and the same operation numbers. */
    void renumber(Problem other) {
        for (int row = 0; row < now.size; row++) {
            if (now.isLive(row)) {
                now.states[row] = other.stateOf(problem, now.states[row]);
            }
        }
        problem = other;
        cells = other instanceof CellProblem these ? these : null;
        slots.renumber(other);
        expansion.renumber(other);
    }

    // ---- depth-first search

    /** Enables {@link #save} and {@link #restore}. */
    void startRecording() {
        slots.startRecording();
    }

    /** Pushes the only configuration onto {@code stack}, and returns a marker for {@link #restore}. */
    int save(Configurations stack) {
        if (words > stack.words()) {
            stack.widen(words);
        }
        stack.push(now, 0);
        return slots.moved();
    }

    /** Discards all configurations but one. */
    void keepOne() {
        now.keepOnly(firstLive());
    }

    /**
     * Restores the configuration in the top row of {@code stack}. {@code moved} is the marker that {@link #save}
     * returned for that row.
     */
    void restore(Configurations stack, int moved) {
        slots.rewind(moved);
        expansion.setBlurred(false);
        now.clear();
        now.push(stack, stack.size - 1);
    }

    /**
     * Adopts the problem's new lookahead limit. Values are kept alive only for operations that complete by that time.
     */
    void lookTo(int horizon) {
        slots.lookTo(horizon);
    }

    /** Discards the undo log before marker {@code moved}. Later markers decrease by that amount. */
    void forgetMoves(int moved) {
        slots.keep(moved);
    }

    /**
     * If a completion leaves the only configuration unchanged, processes that completion and returns true. Otherwise
     * returns false.
     */
    boolean passes(int operation, int atTime) {
        begin(operation, atTime);
        if (!expansion.isNeedless()) {
            return false;
        }
        finish(operation);
        return true;
    }

    /** Processes a completion and keeps one resulting configuration, skipping the first {@code after} alternatives. */
    Move choose(int operation, int atTime, int after) {
        begin(operation, atTime);
        if (!expansion.run(after + 1)) {
            return Move.SPENT;
        }
        if (expansion.found() <= after) {
            return Move.STUCK;
        }
        now = expansion.take();
        now.keepOnly(now.size - 1);
        finish(operation);
        return Move.DONE;
    }

    // ---- completions

    /**
     * Processes {@code events} from index {@code from} to {@code to}. A completion is the bitwise complement of an
     * operation's number.
     */
    Move play(int[] events, int from, int to) {
        return play(events, from, to, false);
    }

    /**
     * Like {@link #play}, but merges configurations into a few that allow at least the same continuations. The result
     * {@code STUCK} therefore still proves that no order exists.
     */
    Move playBlurred(int[] events, int from, int to) {
        return play(events, from, to, true);
    }

    private Move play(int[] events, int from, int to, boolean blurring) {
        expansion.setBlurred(blurring || expansion.isBlurred());
        Move move = Move.DONE;
        for (int at = from; at < to && move == Move.DONE; at++) {
            int event = events[at];
            if (event >= 0) {
                invoke(event, problem.invoked[event]);
            } else {
                move = complete(~event, problem.completed[~event], blurring);
            }
        }
        return move;
    }

    private Move complete(int operation, int atTime, boolean blurring) {
        begin(operation, atTime);
        if (!expansion.isNeedless()) {
            if (!expansion.run(Integer.MAX_VALUE, blurring)) {
                return Move.SPENT;
            }
            if (expansion.found() == 0) {
                return Move.STUCK;
            }
            now = expansion.take();
        }
        finish(operation);
        return Move.DONE;
    }

    private void begin(int operation, int atTime) {
        time = atTime;
        expansion.begin(now, operation, atTime);
    }

    /** Releases an operation that is finished in every configuration. */
    private void finish(int operation) {
        release(slots.slot(operation));
        if (forgetUnread && cells != null && cells.requires[operation] != CellProblem.NONE) {
            forgetLostWrites(cells, cells.requires[operation]);
        }
    }

    /** Frees a slot in every configuration. */
    private void release(int slot) {
        now.forget(slot);
        slots.release(slot);
    }

    /**
     * Drops the indeterminate writes of {@code value} if they are no longer needed. It is called after an operation
     * that observed the value has completed.
     */
    private void forgetLostWrites(CellProblem cells, int value) {
        if (slots.openWriters[value] == 0) {
            return;
        }
        boolean used = !expansion.isBlurred() && cells.isUnique(value);
        boolean unread = cells.lastRefused < 0 && cells.lastObserved[value] <= time && isAwaitedByNobody(value);
        if (!used && !unread) {
            return;
        }
        for (int word = 0; word < words; word++) {
            for (long rest = slots.lost[word]; rest != 0; rest &= rest - 1) {
                int slot = word * Long.SIZE + Long.numberOfTrailingZeros(rest);
                if (cells.leaves[slots.operationAt[slot]] == value) {
                    release(slot);
                }
            }
        }
    }

    private boolean isAwaitedByNobody(int value) {
        for (int word = 0; word < words; word++) {
            if (slots.requiring[value * words + word] != 0) {
                return false;
            }
        }
        return true;
    }
}
