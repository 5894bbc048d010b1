package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A priority queue of actions, ordered by time, then lane, then insertion. It is a 4-ary heap with primitive keys. */
@Internal
public final class EventQueue {
    /** The exclusive upper bound of lane numbers, which start at zero. */
    public static final int LANES_MAX = 1 << 20;

    private static final int ARRIVAL_BITS = 43;

    /**
     * Holds two keys for each event. The first is the event's time, and the second is its insertion number with the
     * lane in the upper bits. The keys are adjacent for cache locality, because a comparison often reads both keys of
     * an event, and the heap compares all four children of a node.
     */
    private long[] keys = new long[128];

    private @Nullable Runnable[] actions = new @Nullable Runnable[64];
    private int size;
    private long arrived;

    public int size() {
        return size;
    }

    public void add(long time, Runnable action) {
        add(time, 0, action);
    }

    public void add(long time, int lane, Runnable action) {
        checkArgument(lane >= 0 && lane < LANES_MAX, "no lane is number %s", lane);
        if (size == actions.length) {
            keys = Arrays.copyOf(keys, 4 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        int hole = size++;
        long arrival = ((long) lane << ARRIVAL_BITS) + arrived++;
        while (hole > 0) {
            int parent = (hole - 1) >>> 2;
            if (before(parent, time, arrival)) {
                break;
            }
            move(parent, hole);
            hole = parent;
        }
        put(hole, time, arrival, action);
    }

    /** Returns the earliest time, or {@link Long#MAX_VALUE} if the queue is empty. */
    public long firstTime() {
        return size == 0 ? Long.MAX_VALUE : keys[0];
    }

    /** Returns the earliest action, or null if the queue is empty. */
    public @Nullable Runnable first() {
        return actions[0];
    }

    public void clear() {
        Arrays.fill(actions, null);
        size = 0;
    }

    public Runnable removeFirst() {
        Runnable first = actions[0];
        checkState(size > 0 && first != null, "no event left");
        int last = --size;
        long time = keys[2 * last];
        long arrival = keys[2 * last + 1];
        Runnable action = actions[last];
        actions[last] = null;
        if (last > 0 && action != null) {
            int hole = 0;
            for (int child = 1; child < last; child = 4 * hole + 1) {
                int least = child;
                for (int sibling = child + 1; sibling < Math.min(child + 4, last); sibling++) {
                    if (before(sibling, keys[2 * least], keys[2 * least + 1])) {
                        least = sibling;
                    }
                }
                if (!before(least, time, arrival)) {
                    break;
                }
                move(least, hole);
                hole = least;
            }
            put(hole, time, arrival, action);
        }
        return first;
    }

    private boolean before(int i, long time, long arrival) {
        return keys[2 * i] < time || (keys[2 * i] == time && keys[2 * i + 1] < arrival);
    }

    private void move(int from, int to) {
        keys[2 * to] = keys[2 * from];
        keys[2 * to + 1] = keys[2 * from + 1];
        actions[to] = actions[from];
    }

    private void put(int i, long time, long arrival, Runnable action) {
        keys[2 * i] = time;
        keys[2 * i + 1] = arrival;
        actions[i] = action;
    }
}
