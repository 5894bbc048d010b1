package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.history.TransactionHistory;

/** A hash index of append steps by key and element. Each key has its own region of one table, for memory locality. */
final class AppendIndex {
    private static final int NONE = -1;

    private final TransactionHistory history;

    /** The start of each key's region. The length of a region is a power of two. */
    private final int[] start;

    /** Each slot holds a step plus 1, or 0 if it is free. */
    private final int[] slots;

    AppendIndex(TransactionHistory history) {
        this.history = history;
        int keys = history.keyCount();
        int[] counts = new int[keys];
        int steps = history.steps();
        for (int step = 0; step < steps; step++) {
            count(step, counts);
        }
        start = new int[keys + 1];
        for (int key = 0; key < keys; key++) {
            int room = counts[key] == 0 ? 0 : Integer.highestOneBit(counts[key]) << 1;
            start[key + 1] = Math.addExact(start[key], counts[key] * 4L > room * 3L ? 2 * room : room);
        }
        slots = new int[start[keys]];
        for (int step = 0; step < steps; step++) {
            add(step);
        }
    }

    private void count(int step, int[] counts) {
        if (!history.isRead(step)) {
            counts[history.key(step)]++;
        }
    }

    private void add(int step) {
        if (history.isRead(step)) {
            return;
        }
        int key = history.key(step);
        int slot = slot(key, history.value(step));
        if (slots[slot] != 0) {
            throw duplicate(slots[slot] - 1, step);
        }
        slots[slot] = step + 1;
    }

    private IllegalArgumentException duplicate(int first, int second) {
        return new IllegalArgumentException(place(first) + " and " + place(second) + " both append "
                + history.valueText(first) + " to "
                + history.keyText(first)
                + ", so reads are ambiguous; append each element to a key only once, even when retrying");
    }

    private String place(int step) {
        int transaction = history.transactionOf(step);
        return "process " + EdnWriter.excerpt(history.processName(transaction)) + " at event "
                + history.invoked(transaction);
    }

    /** Returns the step that appended an element to a key, or -1. */
    int find(int key, int element) {
        if (start[key] == start[key + 1]) {
            return NONE;
        }
        return slots[slot(key, element)] - 1;
    }

    /** Returns the slot of an element, or the free slot where it belongs. */
    private int slot(int key, int element) {
        int first = start[key];
        int mask = start[key + 1] - first - 1;
        int place = element & mask;
        while (slots[first + place] != 0 && history.value(slots[first + place] - 1) != element) {
            place = place + 1 & mask;
        }
        return first + place;
    }
}
