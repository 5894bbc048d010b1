package dev.ariadne.checker.search;

import java.util.Arrays;

/** A set of configurations, each identified by its time, its state and its linearized open operations. */
final class VisitedConfigurations {
    /** The initial capacity. */
    private static final int FEW = 8;

    private int words;

    /** For each configuration, one word with the time and state, followed by the mask of operations. */
    private long[] rows;

    private int size;

    /**
     * An open-addressing hash table that stores each row's number plus 1. Invariant: at least half of the entries are
     * 0.
     */
    private int[] index = new int[2 * FEW];

    VisitedConfigurations(int words) {
        this.words = words;
        this.rows = new long[FEW * (words + 1)];
    }

    /** Adds a configuration. Returns false if it was already present. */
    boolean add(int time, int state, long[] linearized) {
        return add(time, state, linearized, 0);
    }

    /** Adds a configuration whose mask starts at index {@code from} of the array {@code linearized}. */
    boolean add(int time, int state, long[] linearized, int from) {
        long head = ((long) time << 32) | state;
        int place = place(head, linearized, from);
        if (index[place] != 0) {
            return false;
        }
        int offset = size * (words + 1);
        if (offset == rows.length) {
            rows = Arrays.copyOf(rows, 2 * offset);
        }
        rows[offset] = head;
        System.arraycopy(linearized, from, rows, offset + 1, words);
        index[place] = ++size;
        if (2 * size > index.length) {
            grow();
        }
        return true;
    }

    /** Returns whether a configuration is present. Its mask starts at index {@code from} of {@code linearized}. */
    boolean contains(int time, int state, long[] linearized, int from) {
        return size > 0 && index[place(((long) time << 32) | state, linearized, from)] != 0;
    }

    /** Removes all configurations and sets the number of words in a mask. */
    void reset(int ofWords) {
        if (words != ofWords) {
            words = ofWords;
            rows = new long[FEW * (words + 1)];
        }
        if (size > FEW) {
            index = new int[2 * FEW];
        } else if (size > 0) {
            Arrays.fill(index, 0);
        }
        size = 0;
    }

    private void grow() {
        index = new int[2 * index.length];
        for (int row = 0; row < size; row++) {
            int offset = row * (words + 1);
            index[place(rows[offset], rows, offset + 1)] = row + 1;
        }
    }

    /** Returns the position in the index that holds this configuration, or at which it would be inserted. */
    private int place(long head, long[] from, int offset) {
        long hash = head * 0x9E3779B97F4A7C15L;
        for (int word = 0; word < words; word++) {
            hash ^= hash >>> 29;
            hash = (hash ^ from[offset + word]) * 0x9E3779B97F4A7C15L;
        }
        int place = (int) (hash >>> 32) & (index.length - 1);
        while (index[place] != 0 && !isRow(index[place] - 1, head, from, offset)) {
            place = (place + 1) & (index.length - 1);
        }
        return place;
    }

    private boolean isRow(int row, long head, long[] from, int offset) {
        int at = row * (words + 1);
        if (rows[at] != head) {
            return false;
        }
        for (int word = 0; word < words; word++) {
            if (rows[at + 1 + word] != from[offset + word]) {
                return false;
            }
        }
        return true;
    }
}
