package dev.ariadne.checker.search;

import dev.ariadne.checker.model.SetModel.Change;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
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
    private static final long NOT_LOST = (1L << ADDS_AT) - 1;

    private final @Nullable Change[] open = new Change[OPEN_MAX];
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
        return slot;
    }

    /** Counts an indeterminate operation. Returns false if there are too many. */
    boolean lose(Change change) {
        if (change.adds()) {
            lostAdds++;
        } else {
            lostRemoves++;
        }
        return Math.max(lostAdds, lostRemoves) <= LOST_MASK;
    }

    /** Returns the states after the operation in a slot completes. */
    long[] complete(long[] states, int slot) {
        long bit = 2L << slot;
        return minimal(Arrays.stream(reachable(states))
                .filter(state -> (state & bit) != 0)
                .map(state -> state & ~bit)
                .toArray());
    }

    void close(int slot) {
        open[slot] = null;
    }

    /** Returns the reachable states in which the element's presence matches {@code there}. */
    long[] seen(long[] states, boolean there) {
        if (states.length == 1 && (states[0] & 1) == (there ? 1 : 0) && isQuiet()) {
            return states;
        }
        return minimal(Arrays.stream(reachable(states))
                .filter(state -> (state & 1) == (there ? 1 : 0))
                .toArray());
    }

    private boolean isQuiet() {
        for (Change change : open) {
            if (change != null) {
                return false;
            }
        }
        return true;
    }

    /** Returns all states reachable through open operations. */
    private long[] reachable(long[] states) {
        Set<Long> found = new LinkedHashSet<>();
        Deque<Long> rest = new ArrayDeque<>();
        for (long state : states) {
            found.add(state);
            rest.add(state);
        }
        while (!rest.isEmpty()) {
            long state = rest.remove();
            boolean there = (state & 1) != 0;
            for (int slot = 0; slot < OPEN_MAX; slot++) {
                Change change = open[slot];
                boolean possible = change != null
                        && (state & 2L << slot) == 0
                        && (change.changes() == null || change.changes() == (there != change.adds()));
                if (change != null && possible) {
                    add(found, rest, (state & ~1L) | (change.adds() ? 1 : 0) | 2L << slot);
                }
            }
            if (!there && (state >>> ADDS_AT & LOST_MASK) < lostAdds) {
                add(found, rest, (state | 1) + (1L << ADDS_AT));
            } else if (there && (state >>> REMOVES_AT & LOST_MASK) < lostRemoves) {
                add(found, rest, (state & ~1L) + (1L << REMOVES_AT));
            }
        }
        return found.stream().mapToLong(state -> state).toArray();
    }

    private static void add(Set<Long> found, Deque<Long> rest, long state) {
        if (found.add(state)) {
            rest.add(state);
        }
    }

    /** Removes each state that differs from another state only in that it has used more indeterminate operations. */
    private static long[] minimal(long[] states) {
        long[] minimal = Arrays.stream(states)
                .distinct()
                .filter(state -> Arrays.stream(states).noneMatch(other -> state != other && isWithin(other, state)))
                .toArray();
        Arrays.sort(minimal);
        return minimal;
    }

    private static boolean isWithin(long less, long more) {
        return (less & NOT_LOST) == (more & NOT_LOST)
                && (less >>> ADDS_AT & LOST_MASK) <= (more >>> ADDS_AT & LOST_MASK)
                && (less >>> REMOVES_AT & LOST_MASK) <= (more >>> REMOVES_AT & LOST_MASK);
    }
}
