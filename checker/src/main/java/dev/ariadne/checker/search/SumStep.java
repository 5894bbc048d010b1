package dev.ariadne.checker.search;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Enumerates the sets of additions whose total equals a given difference between two observed sums. */
final class SumStep {
    private static final int NEVER = Integer.MAX_VALUE;
    private static final int NONE = -1;

    /** The maximum number of bits in the table of reachable sums. */
    private static final long BITS_MAX = 1L << 28;

    private final CounterSums.Terms terms;
    private final int horizon;
    private final int begin;
    private final int lastRead;

    /** The number of indeterminate additions of each amount. */
    private final Map<Long, Integer> lost = new HashMap<>();

    /** The candidate additions in order of completion, so that the mandatory ones come first. */
    private int[] open;

    /** The number of mandatory additions. */
    private int due;

    /**
     * For each index in {@link #open}, the previous interchangeable addition, which must be taken first, or
     * {@code NONE}.
     */
    private int[] twin = new int[0];

    /** For each index, the sums that can be formed from the additions at that index and later indices. */
    private BitSet[] reachable = new BitSet[0];

    private boolean[] taken = new boolean[0];

    /** The indices that are taken, in order. */
    private int[] path = new int[0];

    private int depth;
    private long rest;
    private boolean begun;
    private boolean impossible;
    private boolean forgotten;
    private int[] chosen = new int[0];
    private int end;

    /**
     * Prepares the enumeration.
     *
     * @param horizon additions that complete after this event are optional
     * @param candidates the available additions
     * @param difference the required total
     * @param begin the earliest time at which an addition can take effect
     * @param lastRead the time until which the new sum must last
     * @param reachedBy the time by which the new sum must be reached
     */
    SumStep(
            CounterSums.Terms terms,
            int horizon,
            List<Integer> candidates,
            long difference,
            int begin,
            int lastRead,
            int reachedBy) {
        this.terms = terms;
        this.horizon = horizon;
        this.begin = begin;
        this.lastRead = Math.max(begin, lastRead);
        this.rest = difference;
        this.open = candidates.stream()
                .sorted(Comparator.comparingInt(this::completed).thenComparingInt(number -> number))
                .filter(this::mayBeOfUse)
                .mapToInt(number -> number)
                .toArray();
        while (due < open.length && completed(open[due]) < this.lastRead) {
            due++;
        }
        impossible = begin >= reachedBy || (difference + 1) * (open.length + 1L) > BITS_MAX;
    }

    int begin() {
        return begin;
    }

    int[] chosen() {
        return chosen;
    }

    /** Returns the earliest time at which the additions for the next observed sum can begin. */
    int end() {
        return end;
    }

    boolean isForgotten() {
        return forgotten;
    }

    /** Frees everything except the current choice. */
    void forget() {
        forgotten = true;
        open = new int[0];
        twin = open;
        path = open;
        reachable = new BitSet[0];
        taken = new boolean[0];
    }

    private int completed(int number) {
        return terms.completed[number] > horizon ? NEVER : terms.completed[number];
    }

    /**
     * Returns false for an indeterminate addition if there are already enough indeterminate additions of the same
     * amount, so that one more could not be used.
     */
    private boolean mayBeOfUse(int number) {
        if (completed(number) < NEVER || terms.invoked[number] > lastRead) {
            return true;
        }
        return lost.merge(terms.adds[number], 1, Integer::sum) <= rest / terms.adds[number];
    }

    private void prepare() {
        begun = true;
        twin = new int[open.length];
        taken = new boolean[open.length];
        path = new int[open.length];
        reachable = new BitSet[open.length + 1];
        reachable[open.length] = new BitSet();
        reachable[open.length].set(0);
        for (int i = open.length - 1; i >= 0; i--) {
            long adds = terms.adds[open[i]];
            reachable[i] = i < due ? new BitSet() : (BitSet) reachable[i + 1].clone();
            BitSet others = reachable[i + 1];
            for (int sum = others.nextSetBit(0); sum >= 0 && sum + adds <= rest; sum = others.nextSetBit(sum + 1)) {
                reachable[i].set((int) (sum + adds));
            }
            twin[i] = twinOf(i);
        }
    }

    private int twinOf(int place) {
        for (int other = place - 1; other >= due; other--) {
            boolean same = terms.adds[open[other]] == terms.adds[open[place]];
            if (same && terms.invoked[open[other]] <= lastRead && terms.invoked[open[place]] <= lastRead) {
                return other;
            }
        }
        return NONE;
    }

    /** Finds the next set of additions. Returns false if there is none. */
    boolean choose() {
        if (impossible) {
            return false;
        }
        int place = 0;
        if (!begun) {
            prepare();
        } else if (depth == 0 || path[depth - 1] < due) {
            return false;
        } else {
            place = drop() + 1;
        }
        while (true) {
            while (rest > 0 && place < open.length && reachable[place].get((int) rest)) {
                boolean before = twin[place] == NONE || taken[twin[place]];
                long left = rest - terms.adds[open[place]];
                if (before && left >= 0 && reachable[place + 1].get((int) left)) {
                    taken[place] = true;
                    path[depth++] = place;
                    rest = left;
                } else if (place < due) {
                    break;
                }
                place++;
            }
            if (rest == 0 && depth >= due) {
                finish();
                return true;
            }
            if (depth == 0 || path[depth - 1] < due) {
                impossible = true;
                return false;
            }
            place = drop() + 1;
        }
    }

    /** Removes the most recently taken addition, and returns its index. */
    private int drop() {
        int place = path[--depth];
        taken[place] = false;
        rest += terms.adds[open[place]];
        return place;
    }

    private void finish() {
        chosen =
                Arrays.stream(path, 0, depth).map(place -> open[place]).sorted().toArray();
        end = lastRead;
        for (int number : chosen) {
            end = Math.max(end, terms.invoked[number]);
        }
    }

    /** Returns whether every addition that was not taken can still take effect later. */
    boolean leavesNothingDue() {
        for (int place = due; place < open.length && completed(open[place]) < end; place++) {
            if (!taken[place]) {
                return false;
            }
        }
        return true;
    }
}
