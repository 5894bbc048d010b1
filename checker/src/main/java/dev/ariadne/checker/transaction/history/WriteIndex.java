package dev.ariadne.checker.transaction.history;

import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/** A hash index of writes and appends by key and value. Each key has its own region of one table, for memory locality. */
@Internal
public final class WriteIndex {
    private static final int NONE = -1;

    private final TransactionHistory history;

    /** The start of each key's region. The length of a region is a power of two. */
    private final int[] start;

    /** Each slot holds a step plus 1, or 0 if it is free. */
    private final int[] slots;

    /** @param duplicates receives the first step that wrote a value to a key, and each later step that wrote it again */
    public WriteIndex(TransactionHistory history, BiConsumer<Integer, Integer> duplicates) {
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
            add(step, duplicates);
        }
    }

    private void count(int step, int[] counts) {
        if (!history.isRead(step)) {
            counts[history.key(step)]++;
        }
    }

    private void add(int step, BiConsumer<Integer, Integer> duplicates) {
        if (history.isRead(step)) {
            return;
        }
        int key = history.key(step);
        int slot = slot(key, history.value(step));
        if (slots[slot] != 0) {
            duplicates.accept(slots[slot] - 1, step);
        } else {
            slots[slot] = step + 1;
        }
    }

    /** Returns the first step that wrote or appended a value to a key, or -1. */
    public int find(int key, int value) {
        if (start[key] == start[key + 1]) {
            return NONE;
        }
        return slots[slot(key, value)] - 1;
    }

    /** Returns the slot of a value, or the free slot where it belongs. */
    private int slot(int key, int value) {
        int first = start[key];
        int mask = start[key + 1] - first - 1;
        int place = value & mask;
        while (slots[first + place] != 0 && history.value(slots[first + place] - 1) != value) {
            place = place + 1 & mask;
        }
        return first + place;
    }
}
