package dev.ariadne.checker.search;

import dev.ariadne.checker.model.SetModel.Change;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one element of a set and its open operations. A state is a long that encodes whether the element is present,
 * which open successful operations have taken effect, and how many indeterminate additions and removals have taken
 * effect.
 */
final class SetMember {
    private static final int OPEN_MAX = 40;
    private static final int LOST_BITS = 11;
    private static final int ADDS_AT = OPEN_MAX + 1;
    private static final int REMOVES_AT = ADDS_AT + LOST_BITS;
    private static final long LOST_MASK = (1L << LOST_BITS) - 1;
    private static final long OPEN_MASK = (1L << ADDS_AT) - 2;

    private final @Nullable Change[] open = new Change[OPEN_MAX];
    private int openCount;
    private int lostAdds;
    private int lostRemoves;

    /** Allocates a slot for an operation that will succeed. Returns -1 if none is free. */
    int open(Change change) {
        int slot = 0;
        while (slot < OPEN_MAX && open[slot] != null) {
            slot++;
        }
        if (slot == OPEN_MAX) {
            return -1;
        }
        open[slot] = change;
        openCount++;
        return slot;
    }

    /** Counts an indeterminate operation. Returns false if there are too many. */
    boolean lose(Change change) {
        if (change.adds()) {
            lostAdds++;
        } else {
            lostRemoves++;
        }
        return Math.max(lostAdds, lostRemoves) < LOST_MASK; // toggled() must not overflow
    }

    /** Returns the states after the operation in a slot completes. */
    long[] complete(long[] states, int slot) {
        long bit = 2L << slot;
        Minimal completed = new Minimal();
        for (long state : reachable(states)) {
            if ((state & bit) != 0) {
                completed.add(state & ~bit);
            }
        }
        return completed.toArray();
    }

    void close(int slot) {
        open[slot] = null;
        openCount--;
    }

    /** Returns the reachable states in which the element's presence matches {@code there}. */
    long[] seen(long[] states, boolean there) {
        if (states.length == 1 && openCount == 0) {
            if ((states[0] & 1) == (there ? 1 : 0)) {
                return states;
            }
            return isAvailable(toggled(states[0])) ? new long[] {toggled(states[0])} : new long[0];
        }
        Minimal seen = new Minimal();
        for (long state : reachable(states)) {
            long matching = (state & 1) == (there ? 1 : 0) ? state : toggled(state);
            if (isAvailable(matching)) {
                seen.add(matching);
            }
        }
        return seen.toArray();
    }

    /** Returns a hash of the states that ignores their indeterminate operations. */
    static long shape(long[] states) {
        long shape = 0;
        for (long state : states) {
            shape |= 1L << (int) (((state & (OPEN_MASK | 1)) * 0x9E3779B97F4A7C15L) >>> 58);
        }
        return shape;
    }

    /** Returns the least number of indeterminate operations that one of the states has used. */
    static long cost(long[] states) {
        long cost = Long.MAX_VALUE;
        for (long state : states) {
            cost = Math.min(cost, adds(state) + removes(state));
        }
        return cost;
    }

    /** Returns whether each state in {@code others} can be replaced by one of {@code states}. */
    static boolean covers(long[] states, long[] others) {
        for (long other : others) {
            boolean isCovered = false;
            for (long state : states) {
                isCovered |= (state & OPEN_MASK) == (other & OPEN_MASK) && Minimal.covers(state, other);
            }
            if (!isCovered) {
                return false;
            }
        }
        return true;
    }

    static long[] union(long[] states, long[] others) {
        if (covers(states, others)) {
            return states;
        }
        Minimal union = new Minimal();
        Arrays.stream(states).forEach(union::add);
        Arrays.stream(others).forEach(union::add);
        return union.toArray();
    }

    /** Returns the minimal states that are reachable through open operations. */
    private long[] reachable(long[] states) {
        Minimal found = new Minimal();
        Deque<Long> rest = new ArrayDeque<>();
        for (long state : states) {
            found.add(state);
            rest.add(state);
        }
        while (!rest.isEmpty()) {
            long state = rest.remove();
            for (int slot = 0; slot < OPEN_MAX; slot++) {
                Change change = open[slot];
                if (change == null || (state & 2L << slot) != 0) {
                    continue;
                }
                boolean there = (state & 1) != 0;
                boolean possible = change.changes() == null || change.changes() == (there != change.adds());
                long before = possible ? state : toggled(state);
                long after = (before & ~1L) | (change.adds() ? 1 : 0) | 2L << slot;
                if (isAvailable(before) && found.add(after)) {
                    rest.add(after);
                }
            }
        }
        return found.toArray();
    }

    /** Returns the state after an indeterminate operation has added or removed the element. */
    private static long toggled(long state) {
        return (state ^ 1) + (1L << ((state & 1) == 0 ? ADDS_AT : REMOVES_AT));
    }

    /** Returns whether enough indeterminate operations have been invoked for a state. */
    private boolean isAvailable(long state) {
        return adds(state) <= lostAdds && removes(state) <= lostRemoves;
    }

    private static long adds(long state) {
        return state >>> ADDS_AT & LOST_MASK;
    }

    private static long removes(long state) {
        return state >>> REMOVES_AT & LOST_MASK;
    }

    /**
     * A set of states that omits each state for which another one can stand in. An indeterminate operation can take
     * effect at any later time, so it is applied only when a read or a result requires it.
     */
    private static final class Minimal {
        /** The states, grouped by the open operations that have taken effect. */
        private final Map<Long, List<Long>> groups = new LinkedHashMap<>();

        private int size;

        /** Returns false if the state is redundant. */
        boolean add(long state) {
            List<Long> group = groups.computeIfAbsent(state & OPEN_MASK, any -> new ArrayList<>(2));
            for (long other : group) {
                if (covers(other, state)) {
                    return false;
                }
            }
            size -= group.size();
            group.removeIf(other -> covers(state, other));
            group.add(state);
            size += group.size();
            return true;
        }

        /** Returns whether {@code less} can reach the presence of {@code more} without using more operations. */
        private static boolean covers(long less, long more) {
            long matching = (less & 1) == (more & 1) ? less : toggled(less);
            return adds(matching) <= adds(more) && removes(matching) <= removes(more);
        }

        long[] toArray() {
            long[] states = new long[size];
            int count = 0;
            for (List<Long> group : groups.values()) {
                for (long state : group) {
                    states[count++] = state;
                }
            }
            Arrays.sort(states);
            return states;
        }
    }
}
