package dev.ariadne.checker.search;

import static com.google.common.base.Verify.verify;

import java.util.Arrays;

/**
 * One valid order of an object's events so far, repaired incrementally. It contains all successful operations and some
 * open ones, and respects real time and the recorded outputs. Most completions require only a small change near the end
 * of the order. If none of the repairs here works, a search must decide whether another order exists.
 */
final class Witness {
    private Problem problem;

    /** The state before the first operation of the order. */
    private int initial;

    private int[] order = new int[64];

    /** The state after each position in the order. */
    private int[] states = new int[64];

    private int size;

    /** After a failed repair, the length of the prefix that is still valid. */
    private int holding;

    /** For each operation, whether it is in the current order or in the prefix that has been discarded. */
    private boolean[] placed = new boolean[64];

    /**
     * A candidate replacement for part of the order. {@link #triedStates} has the state after each of its operations.
     */
    private int[] tried = new int[64];

    private int[] triedStates = new int[64];

    Witness(Problem problem) {
        this.problem = problem;
        initial = problem.initial;
    }

    int size() {
        return size;
    }

    /** Discards the current order of operations, and makes {@code state} the object's initial state. */
    void restart(int state) {
        initial = state;
        size = 0;
        Arrays.fill(placed, false);
    }

    boolean isPlaced(int operation) {
        return operation < placed.length && placed[operation];
    }

    /** Marks an operation as placed. It is in the order, is about to be added, or belongs to the discarded prefix. */
    void place(int operation) {
        if (operation >= placed.length) {
            placed = Arrays.copyOf(placed, 2 * operation);
        }
        placed[operation] = true;
    }

    /** Appends an operation to the order. */
    void append(int operation) {
        int state = problem.step(before(size), operation);
        verify(state != Problem.ILLEGAL, "no order at %s", size);
        tried[0] = operation;
        triedStates[0] = state;
        replace(size, size, 1);
        place(operation);
    }

    /** Repairs the order for a successful completion. Returns false if no repair works. */
    boolean complete(int operation) {
        holding = size;
        if (isPlaced(operation)) {
            return replay(at(operation), 0);
        }
        if (insert(operation) || insertAfterAnother(operation) || insertByMoving(operation)) {
            place(operation);
            return true;
        }
        return false;
    }

    /** Repairs the order for a failed operation. Returns false if no repair works. */
    boolean withdraw(int operation) {
        if (!isPlaced(operation)) {
            return true;
        }
        placed[operation] = false;
        return replay(at(operation), 1);
    }

    /** Discards the prefix of the order that ends with the last operation whose number was released. */
    void forgetReleased() {
        int keep = size;
        while (keep > 0 && problem.completed[order[keep - 1]] != OnlineObject.RELEASED) {
            keep--;
        }
        initial = before(keep);
        size -= keep;
        System.arraycopy(order, keep, order, 0, size);
        System.arraycopy(states, keep, states, 0, size);
    }

    /** Prepares an operation's number for reuse. */
    void release(int operation) {
        if (operation < placed.length) {
            placed[operation] = false;
        }
    }

    /** Switches to a problem with different state numbers and the same operation numbers. */
    void renumber(Problem other) {
        initial = other.stateOf(problem, initial);
        problem = other;
        verify(replay(0, 0), "no order with other numbers");
    }

    // ---- prefixes, for OnlineSearch

    /** Returns the length of the prefix that ends with the last operation that completed before {@code time}. */
    int sizeBefore(int time) {
        int at = size;
        while (at > 0 && problem.completed[order[at - 1]] >= time) {
            at--;
        }
        return at;
    }

    /** Returns whether the prefix of length {@code first} is still valid after a failed repair. */
    boolean holds(int first) {
        return first <= holding;
    }

    /** Returns the state before position {@code at}. */
    int before(int at) {
        return at == 0 ? initial : states[at - 1];
    }

    /** Returns whether each operation comes before position {@code at}. */
    boolean[] placedBefore(int at) {
        boolean[] before = placed.clone();
        for (int later = at; later < size; later++) {
            before[order[later]] = false;
        }
        return before;
    }

    /** Truncates the order to length {@code first}. */
    void cut(int first) {
        placed = placedBefore(first);
        size = first;
    }

    // ---- repairs

    private int at(int operation) {
        int at = size - 1;
        while (order[at] != operation) {
            at--;
        }
        return at;
    }

    /**
     * Returns whether real time allows inserting an operation at position {@code at}. The caller has already checked
     * position {@code at + 1}.
     */
    private boolean mayComeAt(int at, int operation) {
        return at == size || problem.completed[order[at]] > problem.invoked[operation];
    }

    private boolean insert(int operation) {
        for (int at = size; at >= 0 && mayComeAt(at, operation); at--) {
            int state = problem.step(before(at), operation);
            if (state != Problem.ILLEGAL) {
                tried[0] = operation;
                triedStates[0] = state;
                if (goOn(at, at, 1)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Inserts {@code operation} directly after another open operation that is not in the order yet. */
    private boolean insertAfterAnother(int operation) {
        int required = problem instanceof CellProblem cells ? cells.requires[operation] : CellProblem.NONE;
        for (int other = 0; other < problem.completed.length; other++) {
            boolean open = problem.completed[other] == Columns.NEVER && !problem.reads[other] && !isPlaced(other);
            boolean leads = required == CellProblem.NONE
                    || (problem instanceof CellProblem cells && cells.leaves[other] == required);
            if (open && leads && insert(other, operation)) {
                place(other);
                return true;
            }
        }
        return false;
    }

    private boolean insert(int other, int operation) {
        for (int at = size; at >= 0 && mayComeAt(at, operation) && mayComeAt(at, other); at--) {
            int between = problem.step(before(at), other);
            int after = between == Problem.ILLEGAL ? Problem.ILLEGAL : problem.step(between, operation);
            if (after != Problem.ILLEGAL) {
                tried[0] = other;
                triedStates[0] = between;
                tried[1] = operation;
                triedStates[1] = after;
                if (goOn(at, at, 2)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * For a single-value object, inserts {@code operation} at a position where the object holds the value that it
     * requires. Later operations that completed before its invocation are moved in front of that position, together
     * with their predecessors.
     */
    private boolean insertByMoving(int operation) {
        if (!(problem instanceof CellProblem cells) || cells.requires[operation] == CellProblem.NONE) {
            return false;
        }
        int at = size;
        while (at > 0 && mayComeAt(at - 1, operation)) {
            at--;
        }
        int end = at;
        while (end < size && !begins(cells, end)) {
            end++;
        }
        for (at--; at > 0; at--) {
            if (states[at - 1] == cells.requires[operation] && move(cells, at, end, operation)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a position starts a run, which is an unconditional write and the operations that depend on it.
     */
    private boolean begins(CellProblem cells, int at) {
        return cells.requires[order[at]] == CellProblem.NONE && cells.leaves[order[at]] != CellProblem.NONE;
    }

    /**
     * Inserts {@code operation} at position {@code at}. Any runs up to position {@code end} that must precede the
     * operation are moved in front of the operation's own run.
     */
    private boolean move(CellProblem cells, int at, int end, int operation) {
        int from = at - 1;
        while (from >= 0 && !begins(cells, from)) {
            from--;
        }
        if (from < 0) {
            return false;
        }
        int to = at;
        while (to < size && !begins(cells, to)) {
            to++;
        }
        if (firstCompleted(at, to) < problem.invoked[operation]) {
            return false;
        }
        int firstEnd = firstCompleted(from, to);
        int lastBegin = problem.invoked[operation];
        int length = end - from + 1;
        makeRoom(length);
        int later = length;
        int earlier = 0;
        // Scan the runs backwards. Runs that stay in place are collected at the end of the array `tried`. Runs that
        // move are collected in reverse order.
        for (int last = end; last > to; ) {
            int first = last - 1;
            while (!begins(cells, first)) {
                first--;
            }
            int begin = lastInvoked(first, last);
            if (firstCompleted(first, last) < lastBegin) {
                if (firstEnd < begin) {
                    return false;
                }
                lastBegin = Math.max(lastBegin, begin);
                for (int each = last - 1; each >= first; each--) {
                    triedStates[earlier++] = order[each];
                }
            } else {
                later -= last - first;
                System.arraycopy(order, first, tried, later, last - first);
            }
            last = first;
        }
        int next = 0;
        while (earlier > 0) {
            tried[next++] = triedStates[--earlier];
        }
        System.arraycopy(order, from, tried, next, at - from);
        next += at - from;
        tried[next++] = operation;
        System.arraycopy(order, at, tried, next, to - at);
        int state = before(from);
        for (int each = 0; each < length; each++) {
            state = problem.step(state, tried[each]);
            if (state == Problem.ILLEGAL) {
                return false;
            }
            triedStates[each] = state;
        }
        return goOn(from, end, length);
    }

    private int firstCompleted(int from, int to) {
        int first = Columns.NEVER;
        for (int at = from; at < to; at++) {
            first = Math.min(first, problem.completed[order[at]]);
        }
        return first;
    }

    private int lastInvoked(int from, int to) {
        int last = -1;
        for (int at = from; at < to; at++) {
            last = Math.max(last, problem.invoked[order[at]]);
        }
        return last;
    }

    /** Replays the order from position {@code at}, dropping the first {@code without} operations there. */
    private boolean replay(int at, int without) {
        holding = at;
        int changed = 0;
        makeRoom(size);
        int state = before(at);
        for (int each = at + without; each < size; each++) {
            state = problem.step(state, order[each]);
            if (state == Problem.ILLEGAL) {
                return false;
            }
            tried[changed] = order[each];
            triedStates[changed++] = state;
        }
        replace(at, size, changed);
        return true;
    }

    /**
     * Replaces positions {@code from} to {@code to} with the first {@code count} candidates, if the rest of the order
     * stays valid.
     */
    private boolean goOn(int from, int to, int count) {
        int state = count == 0 ? before(from) : triedStates[count - 1];
        int changed = count;
        int at = to;
        for (; at < size && state != before(at); at++) {
            state = problem.step(state, order[at]);
            if (state == Problem.ILLEGAL) {
                return false;
            }
            makeRoom(changed + 1);
            tried[changed] = order[at];
            triedStates[changed++] = state;
        }
        replace(from, at, changed);
        return true;
    }

    private void replace(int from, int to, int count) {
        int longer = size + count - (to - from);
        if (longer > order.length) {
            order = Arrays.copyOf(order, 2 * longer);
            states = Arrays.copyOf(states, 2 * longer);
        }
        System.arraycopy(order, to, order, from + count, size - to);
        System.arraycopy(states, to, states, from + count, size - to);
        System.arraycopy(tried, 0, order, from, count);
        System.arraycopy(triedStates, 0, states, from, count);
        size = longer;
    }

    private void makeRoom(int count) {
        if (count > tried.length) {
            tried = Arrays.copyOf(tried, 2 * count);
            triedStates = Arrays.copyOf(triedStates, 2 * count);
        }
    }
}
