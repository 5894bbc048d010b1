package dev.ariadne.checker.search;

import java.util.Arrays;

/**
 * A set of configurations, stored as rows of parallel arrays. A row has a state, a bit mask of used (already
 * linearized) operations, a bit mask of owed operations (which must still be linearized), and the {@link PathTree} node
 * that records how it was reached. Masks are indexed by slot.
 *
 * <p>Only minimal configurations are kept; see {@link Reduction#ANTICHAIN}. A dominated row is marked as superfluous
 * and stays until {@link #clear}.
 */
final class Configurations {
    /** The state value that marks a row as redundant, because another row dominates it. */
    private static final int SUPERFLUOUS = -2;

    /** Up to this many rows are searched linearly. */
    private static final int FEW = 12;

    /** A new row is compared with at most this many recent rows of the same state. */
    private static final int COMPARED = 48;

    private final boolean minimal;

    /**
     * Whether to over-approximate ("blur") by keeping one row per state. That row's masks are the intersection of the
     * masks of all rows added for the state. By {@link Reduction#ANTICHAIN}, it allows every continuation of the added
     * rows, and possibly more.
     */
    private boolean blurring;

    /** The number of words in a mask. */
    private int words;

    /** For each row, the mask of used operations followed by the mask of owed operations. */
    long[] masks;

    int[] states = new int[FEW];
    int[] nodes = new int[FEW];

    /** The number of rows, including superfluous ones. */
    int size;

    /** The number of rows that are not superfluous. */
    int live;

    /**
     * An open-addressing hash table that stores each row's number plus 1. It is used when there are more than
     * {@link #FEW} rows.
     */
    private int[] index = new int[0];

    /** An open-addressing hash table of pairs. Each pair is a state and the number of its latest row plus 1. */
    private int[] latest = new int[0];

    /** For each row, 1 plus the number of the previous row that has the same state. */
    private int[] before = new int[0];

    private boolean indexed;

    Configurations(int words, boolean minimal) {
        this.words = words;
        this.minimal = minimal;
        this.masks = new long[2 * words * FEW];
    }

    void clear() {
        size = 0;
        live = 0;
        indexed = false;
    }

    /** Removes all rows and sets the number of words in a mask. */
    void reset(int ofWords) {
        clear();
        words = ofWords;
        masks = new long[2 * words * states.length];
    }

    /** Enables or disables {@link #blurring} for rows that are added later. */
    void setBlurring(boolean blurs) {
        blurring = blurs;
    }

    boolean isLive(int row) {
        return states[row] != SUPERFLUOUS;
    }

    /** Returns the offset at which a row's bit masks start in {@link #masks}. */
    int offset(int row) {
        return 2 * words * row;
    }

    /** Adds a configuration unless it is dominated. Returns its row, or -1. */
    int add(long[] mask, int state) {
        if (size >= FEW) {
            return addIndexed(mask, state);
        }
        for (int row = 0; row < size; row++) {
            if (states[row] == state) {
                if (covers(row, mask)) {
                    return -1;
                }
                if (blurring) {
                    blur(mask, row);
                }
                dropIfCovered(row, mask);
            }
        }
        return append(mask, 0, state);
    }

    /** Returns whether a row dominates {@code mask}, assuming equal states. */
    private boolean covers(int row, long[] mask) {
        int offset = offset(row);
        for (int word = 0; word < 2 * words; word++) {
            long mine = masks[offset + word];
            if ((minimal || blurring) ? (mine & ~mask[word]) != 0 : mine != mask[word]) {
                return false;
            }
        }
        return true;
    }

    private void dropIfCovered(int row, long[] mask) {
        if (!minimal && !blurring) {
            return;
        }
        int offset = offset(row);
        for (int word = 0; word < 2 * words; word++) {
            if ((mask[word] & ~masks[offset + word]) != 0) {
                return;
            }
        }
        states[row] = SUPERFLUOUS;
        live--;
    }

    private void blur(long[] mask, int row) {
        int offset = offset(row);
        for (int word = 0; word < 2 * words; word++) {
            mask[word] &= masks[offset + word];
        }
    }

    /** Appends a row of {@code other} without checking for dominance. */
    void push(Configurations other, int row) {
        int added = append(other.masks, other.offset(row), other.states[row]);
        nodes[added] = other.nodes[row];
    }

    private int append(long[] from, int at, int state) {
        if (size == states.length) {
            states = Arrays.copyOf(states, 2 * size);
            nodes = Arrays.copyOf(nodes, 2 * size);
        }
        int offset = offset(size);
        if (offset + 2 * words > masks.length) {
            masks = Arrays.copyOf(masks, Math.max(2 * masks.length, offset + 2 * words));
        }
        System.arraycopy(from, at, masks, offset, 2 * words);
        states[size] = state;
        live++;
        return size++;
    }

    // ---- indexed lookup

    private int addIndexed(long[] mask, int state) {
        if (!indexed || 2 * size >= index.length) {
            reindex();
        }
        int slot = find(mask, state);
        if (index[slot] != 0) {
            return -1;
        }
        int head = latest(state);
        int compared = 0;
        for (int row = latest[head + 1] - 1; row >= 0 && compared < COMPARED; row = before[row] - 1) {
            compared++;
            if (states[row] == state) {
                if (covers(row, mask)) {
                    return -1;
                }
                if (blurring) {
                    blur(mask, row);
                    slot = find(mask, state);
                }
                dropIfCovered(row, mask);
            }
        }
        int row = append(mask, 0, state);
        enter(row, state, slot, head);
        return row;
    }

    /** Returns the position in the index that holds this configuration, or at which it would be inserted. */
    private int find(long[] mask, int state) {
        int slot = hash(mask, 0, state) & (index.length - 1);
        while (index[slot] != 0 && !isRow(index[slot] - 1, mask, state)) {
            slot = (slot + 1) & (index.length - 1);
        }
        return slot;
    }

    /** Returns the position of a state in {@link #latest}. */
    private int latest(int state) {
        int mask = latest.length / 2 - 1;
        int slot = ((state * 0x9E3779B9) >>> 7) & mask;
        while (latest[2 * slot + 1] != 0 && latest[2 * slot] != state) {
            slot = (slot + 1) & mask;
        }
        return 2 * slot;
    }

    private void enter(int row, int state, int slot, int head) {
        index[slot] = row + 1;
        before[row] = latest[head + 1];
        latest[head] = state;
        latest[head + 1] = row + 1;
    }

    private boolean isRow(int row, long[] mask, int state) {
        if (states[row] != state) {
            return false;
        }
        int offset = offset(row);
        for (int word = 0; word < 2 * words; word++) {
            if (masks[offset + word] != mask[word]) {
                return false;
            }
        }
        return true;
    }

    private int hash(long[] from, int offset, int state) {
        long hash = state;
        for (int word = 0; word < 2 * words; word++) {
            hash = (hash ^ from[offset + word]) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 29;
        }
        return (int) (hash ^ (hash >>> 32));
    }

    /** Rebuilds the index with capacity for at least twice the current rows. */
    private void reindex() {
        int length = Integer.highestOneBit(size) * 8;
        if (index.length < length || index.length > 8 * length) {
            index = new int[length];
            latest = new int[2 * length];
            before = new int[length];
        } else {
            Arrays.fill(index, 0);
            Arrays.fill(latest, 0);
        }
        indexed = true;
        for (int row = 0; row < size; row++) {
            int state = states[row];
            if (state != SUPERFLUOUS) {
                int slot = hash(masks, offset(row), state) & (index.length - 1);
                while (index[slot] != 0) {
                    slot = (slot + 1) & (index.length - 1);
                }
                enter(row, state, slot, latest(state));
            }
        }
    }

    // ---- use as a stack

    int words() {
        return words;
    }

    /** Keeps only the first {@code count} rows, which must all be live. */
    void keepFirst(int count) {
        size = count;
        live = count;
    }

    /** Keeps only one row, which must be live. */
    void keepOnly(int row) {
        size = row + 1;
        dropFirst(row);
        live = 1;
        indexed = false;
    }

    /** Removes the first {@code count} rows, which must all be live. */
    void dropFirst(int count) {
        if (count == 0) {
            return;
        }
        size -= count;
        live -= count;
        System.arraycopy(states, count, states, 0, size);
        System.arraycopy(nodes, count, nodes, 0, size);
        System.arraycopy(masks, 2 * words * count, masks, 0, 2 * words * size);
    }

    // ---- single slots

    /** Marks the operation in {@code slot} as owed, which means that it must still be linearized. */
    void owe(int row, int slot) {
        masks[offset(row) + words + (slot >> 6)] |= 1L << slot;
    }

    /** Marks the operation in {@code slot} as already linearized. */
    void use(int row, int slot) {
        masks[offset(row) + (slot >> 6)] |= 1L << slot;
    }

    boolean uses(int row, int slot) {
        return (masks[offset(row) + (slot >> 6)] & 1L << slot) != 0;
    }

    boolean owes(int row, int slot) {
        return (masks[offset(row) + words + (slot >> 6)] & 1L << slot) != 0;
    }

    void copyOf(Configurations other) {
        words = other.words;
        size = other.size;
        live = other.live;
        indexed = false;
        if (states.length < size || masks.length < 2 * words * size) {
            states = new int[other.states.length];
            nodes = new int[other.states.length];
            masks = new long[2 * words * other.states.length];
        }
        System.arraycopy(other.states, 0, states, 0, size);
        System.arraycopy(other.nodes, 0, nodes, 0, size);
        System.arraycopy(other.masks, 0, masks, 0, 2 * words * size);
    }

    /** Clears {@code slot} in every row. This may create duplicates, which the next expansion removes. */
    void forget(int slot) {
        long others = ~(1L << slot);
        for (int row = 0; row < size; row++) {
            int word = offset(row) + (slot >> 6);
            masks[word] &= others;
            masks[word + words] &= others;
        }
        indexed = false;
    }

    /** Increases the number of words in a mask. */
    void widen(int wider) {
        long[] wide = new long[2 * wider * states.length];
        for (int row = 0; row < size; row++) {
            System.arraycopy(masks, 2 * words * row, wide, 2 * wider * row, words);
            System.arraycopy(masks, 2 * words * row + words, wide, 2 * wider * row + wider, words);
        }
        masks = wide;
        words = wider;
        indexed = false;
    }
}
