package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One object's operations, numbered in order of invocation. Each has the value that it wrote or read, which determines
 * its position in {@link Chains}.
 */
final class PlacedOperations {
    static final int NOWHERE = -1;
    static final int NONE = -1;

    private final int[] invoked;

    /** The completion event of each operation, or {@code Integer.MAX_VALUE} if it has no response. */
    private final int[] completed;

    /**
     * The value that each operation wrote or read. {@code NOWHERE} means that it had no effect or is possible in any
     * state.
     */
    private final int[] value;

    /** The writer of each value, or {@code NONE}. */
    private int[] writer;

    private int size;
    private int failed;

    PlacedOperations(int operations) {
        invoked = new int[operations];
        completed = new int[operations];
        value = new int[operations];
        writer = new int[operations + 1];
        Arrays.fill(writer, NONE);
    }

    /** Adds the next operation. Returns false if it failed and can be ignored. */
    boolean add(Operation operation) {
        boolean happened = operation.outcome() != Outcome.FAIL;
        invoked[size] = operation.invoked().event();
        completed[size] = operation.deadline();
        value[size] = NOWHERE;
        size++;
        if (!happened) {
            failed++;
        }
        return happened;
    }

    /** Records that the last added operation read a value, provided that it succeeded. */
    void saw(int seen) {
        if (completes(size - 1)) {
            saw(size - 1, seen);
        }
    }

    /** Records that a successful operation read a value. */
    void saw(int number, int seen) {
        value[number] = seen;
    }

    /** Records that the last added operation wrote a value. Returns false if the value already has a writer. */
    boolean wrote(int written) {
        if (writer(written) != NONE) {
            return false;
        }
        if (written >= writer.length) {
            int known = writer.length;
            writer = Arrays.copyOf(writer, 2 * written);
            Arrays.fill(writer, known, writer.length, NONE);
        }
        writer[written] = size - 1;
        value[size - 1] = written;
        return true;
    }

    /** Returns the number of operations that did not fail. */
    int count() {
        return size - failed;
    }

    int value(int number) {
        return value[number];
    }

    int writer(int of) {
        return of < writer.length ? writer[of] : NONE;
    }

    boolean completes(int number) {
        return completed[number] != Integer.MAX_VALUE;
    }

    /** Returns the order of events, or null if a manually constructed history has duplicate events. */
    @Nullable
    CompletionClock completions() {
        return CompletionClock.of(invoked, completed);
    }

    /**
     * Returns a linearizable verdict. {@code row} gives each value's position in the order, or a negative number if it
     * is not needed.
     */
    ObjectVerdict linearizable(List<Operation> operations, Limits limits, Supplier<int[]> row) {
        List<Operation> order = limits.order() ? order(operations, row.get()) : List.of();
        return ObjectVerdict.linearizable(count(), count(), order);
    }

    /** Returns a verdict in which the completion of operation {@code number} is the first violation. */
    ObjectVerdict notLinearizable(int number) {
        return ObjectVerdict.notLinearizable(count(), count(), completed[number]);
    }

    /**
     * Returns the operations that took effect, in the given order of values.
     *
     * <p>An operation that is possible in any state goes just before the first operation that was invoked after it.
     * This respects real time, because everything before it was invoked earlier. No later operation can have completed
     * before its invocation either, since that would also contradict the position of that first operation.
     */
    private List<Operation> order(List<Operation> operations, int[] row) {
        List<Operation> order = new ArrayList<>();
        int anywhere = 0;
        for (long key : inRow(row)) {
            int number = (int) key;
            for (; anywhere < number; anywhere++) {
                addIfAnywhere(operations, anywhere, order);
            }
            order.add(operations.get(number));
        }
        for (; anywhere < size; anywhere++) {
            addIfAnywhere(operations, anywhere, order);
        }
        return order;
    }

    private void addIfAnywhere(List<Operation> operations, int number, List<Operation> order) {
        if (value[number] == NOWHERE && operations.get(number).ok()) {
            order.add(operations.get(number));
        }
    }

    /**
     * Returns one sort key for each operation on a needed value, in sorted order. The low half of each key is the
     * operation's number.
     */
    private long[] inRow(int[] row) {
        long[] keys = new long[size];
        int count = 0;
        for (int number = 0; number < size; number++) {
            int at = value[number];
            if (at != NOWHERE && row[at] >= 0) {
                boolean wrote = writer(at) == number;
                if (wrote || completes(number)) {
                    long place = 2L * row[at] + (wrote ? 0 : 1);
                    keys[count++] = (place << Integer.SIZE) | number;
                }
            }
        }
        Arrays.sort(keys, 0, count);
        return Arrays.copyOf(keys, count);
    }
}
