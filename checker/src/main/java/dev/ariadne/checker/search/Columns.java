package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.Arrays;
import java.util.List;

/**
 * One object's operations in columnar form. Operations that did not fail are numbered in order of invocation. A "time"
 * is an index into this object's own events.
 */
final class Columns {
    /** The completion time of an indeterminate operation. */
    static final int NEVER = Integer.MAX_VALUE;

    /** The operations by number, followed by the failed ones in reverse order. */
    final Operation[] operations;

    /** The number of operations that did not fail. */
    final int size;

    /** The event at each time: the operation's number for an invocation, or its bitwise complement for a completion. */
    final int[] events;

    /** The invocation time of each operation. */
    final int[] invoked;

    /** The completion time of each operation, or {@link #NEVER}. */
    final int[] completed;

    Columns(List<Operation> all) {
        Operation[] taking = new Operation[all.size()];
        int[] from = new int[taking.length];
        int[] to = new int[taking.length];
        int count = 0;
        int failed = taking.length;
        int answered = 0;
        int last = 0;
        for (Operation operation : all) {
            Outcome outcome = operation.outcome();
            if (outcome != Outcome.FAIL) {
                taking[count] = operation;
                from[count] = operation.invoked().event();
                to[count] = operation.deadline();
                last = Math.max(last, from[count]);
                if (to[count] != NEVER) {
                    last = Math.max(last, to[count]);
                    answered++;
                }
                count++;
            } else {
                taking[--failed] = operation;
            }
        }
        operations = taking;
        size = count;
        events = new int[count + answered];
        if (count == 0 || !RankedSet.fit(from[0], last, events.length) || !rank(from, to, last)) {
            sort(from, to);
        }
        invoked = from;
        completed = to;
    }

    /**
     * Converts event numbers to times by ranking. Returns false if an event number occurs twice, which is possible only
     * in a manually constructed history.
     */
    private boolean rank(int[] from, int[] to, int last) {
        RankedSet ranks = new RankedSet(from[0], last);
        for (int number = 0; number < size; number++) {
            ranks.mark(from[number]);
            if (to[number] != NEVER) {
                ranks.mark(to[number]);
            }
        }
        if (ranks.count() < events.length) {
            return false;
        }
        for (int number = 0; number < size; number++) {
            from[number] = ranks.before(from[number]);
            events[from[number]] = number;
            if (to[number] != NEVER) {
                to[number] = ranks.before(to[number]);
                events[to[number]] = ~number;
            }
        }
        return true;
    }

    /** Converts event numbers to times by sorting, for an object with only a small share of the history's events. */
    private void sort(int[] from, int[] to) {
        long[] keys = new long[events.length];
        int next = 0;
        for (int number = 0; number < size; number++) {
            keys[next++] = ((long) from[number] << 32) | number;
            if (to[number] != NEVER) {
                keys[next++] = ((long) to[number] << 32) | (~number & 0xffffffffL);
            }
        }
        Arrays.sort(keys);
        for (int time = 0; time < keys.length; time++) {
            int event = (int) keys[time];
            events[time] = event;
            if (event >= 0) {
                from[event] = time;
            } else {
                to[~event] = time;
            }
        }
    }

    boolean answered(int number) {
        return completed[number] != NEVER;
    }

    /** Returns the history's event number for the completion at {@code time}. */
    int recorded(int time) {
        return operations[~events[time]].deadline();
    }
}
