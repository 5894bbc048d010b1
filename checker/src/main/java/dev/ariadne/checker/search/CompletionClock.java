package dev.ariadne.checker.search;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Measures one object's time in completions. The time of any event is the number of completions before it, so
 * completion {@code k} precedes an invocation exactly if {@code k} is less than the invocation's time.
 */
final class CompletionClock {
    /** The numbers of the successful operations, in order of completion. */
    private final int[] order;

    /** For each operation, the number of completions before its invocation. */
    private final int[] before;

    private CompletionClock(int[] order, int[] before) {
        this.order = order;
        this.before = before;
    }

    /**
     * Orders operations that are numbered by invocation. {@code completed} is {@code Integer.MAX_VALUE} for operations
     * without a response. Returns null if two operations complete at the same event, which happens only in a manually
     * constructed history.
     */
    static @Nullable CompletionClock of(int[] invoked, int[] completed) {
        int first = invoked.length == 0 ? 0 : invoked[0];
        int last = first - 1;
        int count = 0;
        for (int event : completed) {
            if (event != Integer.MAX_VALUE) {
                last = Math.max(last, event);
                count++;
            }
        }
        return RankedSet.fit(first, last, count)
                ? ranked(invoked, completed, new RankedSet(first, last), count)
                : sorted(invoked, completed, count);
    }

    private static @Nullable CompletionClock ranked(int[] invoked, int[] completed, RankedSet ranks, int count) {
        for (int event : completed) {
            if (event != Integer.MAX_VALUE) {
                ranks.mark(event);
            }
        }
        if (ranks.count() < count) {
            return null;
        }
        int[] order = new int[count];
        int[] before = new int[invoked.length];
        for (int number = 0; number < invoked.length; number++) {
            before[number] = ranks.before(invoked[number]);
            if (completed[number] != Integer.MAX_VALUE) {
                order[ranks.before(completed[number])] = number;
            }
        }
        return new CompletionClock(order, before);
    }

    private static @Nullable CompletionClock sorted(int[] invoked, int[] completed, int count) {
        long[] keys = new long[count];
        int k = 0;
        for (int number = 0; number < completed.length; number++) {
            if (completed[number] != Integer.MAX_VALUE) {
                keys[k++] = (long) completed[number] << Integer.SIZE | number;
            }
        }
        Arrays.sort(keys);
        int[] order = new int[count];
        for (k = 0; k < count; k++) {
            order[k] = (int) keys[k];
            if (k > 0 && completed[order[k]] == completed[order[k - 1]]) {
                return null;
            }
        }
        int[] before = new int[invoked.length];
        k = 0;
        for (int number = 0; number < invoked.length; number++) {
            while (k < count && completed[order[k]] < invoked[number]) {
                k++;
            }
            before[number] = k;
        }
        return new CompletionClock(order, before);
    }

    int size() {
        return order.length;
    }

    /** Returns the operation that completes {@code k}-th. */
    int operation(int k) {
        return order[k];
    }

    /** Returns the number of completions before an operation's invocation. */
    int before(int operation) {
        return before[operation];
    }
}
