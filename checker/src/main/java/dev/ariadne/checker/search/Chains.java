package dev.ariadne.checker.search;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether real time allows an order for values that are each written once. This is the zone method of Gibbons
 * and Korach (1997, §4), maintained incrementally and extended from single values to chains of values.
 *
 * <p>A <i>place</i> is a value together with its writer and its readers. Places whose values are known to follow each
 * other directly form a <i>chain</i>. No value recurs, so the operations of a chain are contiguous in any valid order.
 * They are grouped by place, and each group starts with its writer. A valid order therefore exists if and only if both
 * of these hold:
 *
 * <ul>
 *   <li>No operation of a place completed before the invocation of its writer, or of an operation in an earlier place
 *       of its chain.
 *   <li>The chains can be ordered. Let {@code first} be the first completion and {@code last} the last invocation in a
 *       chain. A must precede B exactly if {@code first(A) < last(B)}, and this relation must be acyclic.
 * </ul>
 *
 * <p>If the relation has a cycle, it has a cycle of length two. To prove this, suppose that the shortest cycle is
 * longer. Let A be its chain with the least {@code first}, and let P → Q → A be the two edges that lead to A. Then
 * {@code first(A) < first(P) < last(Q)}, so A → Q as well.
 *
 * <p>It therefore suffices to find A and B with {@code first(A) < last(B)} and {@code first(B) < last(A)}. If
 * {@code first(A)} is the earlier one, {@code first(B)} lies between {@code first(A)} and {@code last(A)}. That
 * interval, if it is not empty, is the chain's <i>zone</i>. With each completion, {@code last} may grow, and the zone
 * with it. {@link #raise} scans the part that A's zone newly covers. If it contains the {@code first} of another chain
 * B, there is a cycle when {@code last(B)} is after {@code first(A)}. Otherwise A is recorded as the {@link #cover} of
 * B, to be checked when {@code last(B)} grows. Zones do not overlap while there is no cycle, so each completion is
 * scanned once. The total time is linear, except for the binary search in {@link Firsts}.
 *
 * <p>All times are those of {@link CompletionClock}. Value 0 is the initial value, which precedes all others.
 */
final class Chains {
    private static final int NONE = -1;
    private static final int NEVER = Integer.MAX_VALUE;

    /** The chain of each value, identified by its first value, or {@code NONE} while the value is not in use. */
    private final int[] chain;

    /** The position of each value in its chain. */
    private final int[] place;

    /** The next value in each value's chain, or {@code NONE}. */
    private final int[] successor;

    /** The first completion in each chain, or {@code NEVER} if none of its operations has completed. */
    private final int[] first;

    /** For each chain, the last invocation among its writers and its completed operations. */
    private final int[] last;

    /**
     * For each chain, the earliest other chain whose zone covers its current or former {@code first}, or {@code NONE}.
     * Invariant: the covered chain's {@code last} is not after the covering chain's {@code first}, because the covered
     * chain must precede the covering chain.
     */
    private final int[] cover;

    /**
     * For each completion, the chain in which it was the earliest completion, or NONE. It is updated when chains are
     * joined.
     */
    private final int[] firstAt;

    /** For each chain with several values, the earliest completion among the operations on each value. */
    private final @Nullable Firsts[] firsts;

    Chains(int values, int completions) {
        chain = filled(values);
        place = new int[values];
        successor = filled(values);
        first = new int[values];
        Arrays.fill(first, NEVER);
        last = new int[values];
        cover = filled(values);
        firstAt = filled(completions);
        firsts = new Firsts[values];
        chain[0] = 0;
        first[0] = NONE;
    }

    private static int[] filled(int length) {
        int[] cells = new int[length];
        Arrays.fill(cells, NONE);
        return cells;
    }

    boolean inUse(int value) {
        return chain[value] != NONE;
    }

    /** Returns whether a value forms a chain by itself. */
    boolean alone(int value) {
        return chain[value] == value && successor[value] == NONE;
    }

    /** Starts a new chain for an unused value whose writer was invoked at {@code invoked}. */
    void begin(int value, int invoked) {
        chain[value] = value;
        last[value] = invoked;
    }

    /** Appends a single-value chain directly after {@code before}. Returns false if no valid order remains. */
    boolean follow(int before, int value) {
        if (successor[before] != NONE) {
            return false;
        }
        int to = chain[before];
        successor[before] = value;
        chain[value] = to;
        place[value] = place[before] + 1;
        int completed = first[value];
        if (completed != NEVER) {
            if (completed < last[to]) {
                return false;
            }
            first[to] = Math.min(first[to], completed);
            firstAt[completed] = to;
            firsts(to).add(place[value], completed);
            cover(to, cover[value]);
        }
        return raise(to, last[value]);
    }

    /**
     * Records the completion of an operation that wrote or read a value in use. The operation was invoked at
     * {@code invoked}, and its completion has the number {@code completed}. Returns false if no valid order remains.
     */
    boolean complete(int value, int invoked, int completed) {
        int in = chain[value];
        Firsts later = firsts[in];
        if (later != null && later.after(place[value]) < invoked) {
            return false;
        }
        if (first[in] == NEVER) {
            first[in] = completed;
            firstAt[completed] = in;
        }
        if (place[value] > 0) {
            firsts(in).add(place[value], completed);
        }
        return raise(in, invoked);
    }

    /**
     * Raises the last invocation of chain {@code grown} to at least {@code invoked}. Returns false if that creates a
     * cycle.
     */
    private boolean raise(int grown, int invoked) {
        int from = last[grown];
        int to = Math.max(from, invoked);
        last[grown] = to;
        if (cover[grown] != NONE && first[cover[grown]] < to) {
            return false;
        }
        if (first[grown] >= to) {
            return true;
        }
        for (int completion = Math.max(from, first[grown] + 1); completion < to; completion++) {
            int other = firstAt[completion];
            if (other != NONE && other != grown) {
                if (last[other] > first[grown]) {
                    return false;
                }
                cover(other, grown);
            }
        }
        return true;
    }

    private void cover(int covered, int by) {
        if (by != NONE && (cover[covered] == NONE || first[by] < first[cover[covered]])) {
            cover[covered] = by;
        }
    }

    private Firsts firsts(int of) {
        Firsts known = firsts[of];
        if (known == null) {
            known = new Firsts();
            firsts[of] = known;
        }
        return known;
    }

    /**
     * Returns the position of each value in a valid order of all chains, or -1 for an unused value. Chains are sorted
     * by the earlier of {@code first} and {@code last}. To see that this is valid, suppose that A must precede B. Then
     * {@code first(A)} is before {@code last(B)}. B need not precede A, so {@code last(A)} is also before
     * {@code first(B)}.
     */
    int[] row() {
        long[] beginnings = new long[chain.length];
        int chains = 0;
        for (int value = 0; value < chain.length; value++) {
            if (chain[value] == value) {
                // An invocation precedes the completion with the same number.
                long beginning = Math.min(2L * first[value] + 1, 2L * last[value]);
                beginnings[chains++] = beginning << Integer.SIZE | value;
            }
        }
        Arrays.sort(beginnings, 0, chains);
        int[] row = filled(chain.length);
        int next = 0;
        for (int i = 0; i < chains; i++) {
            for (int value = (int) beginnings[i]; value != NONE; value = successor[value]) {
                row[value] = next++;
            }
        }
        return row;
    }

    /**
     * The earliest completion for each value of a chain. An entry is dropped if another entry is both earlier in time
     * and later in the chain, because that other entry is the stronger constraint.
     */
    private static final class Firsts {
        /** Invariant: both arrays strictly increase. */
        private int[] places = new int[4];

        private int[] completions = new int[4];
        private int size;

        void add(int place, int completion) {
            while (size > 0 && completions[size - 1] > completion) {
                size--;
            }
            if (size > 0 && places[size - 1] >= place) {
                return;
            }
            if (size == places.length) {
                places = Arrays.copyOf(places, 2 * size);
                completions = Arrays.copyOf(completions, 2 * size);
            }
            places[size] = place;
            completions[size++] = completion;
        }

        /** Returns the earliest completion among the operations on all later values of the chain. */
        int after(int place) {
            int found = Arrays.binarySearch(places, 0, size, place + 1);
            int next = found < 0 ? -found - 1 : found;
            return next == size ? NEVER : completions[next];
        }
    }
}
