package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import java.util.Arrays;

/** Maps each read to the write that it returned. */
final class WriterIndex {
    /** The result of {@link #of} for a read of the initial state. */
    static final int INITIAL = -1;

    /** The result of {@link #of} for a read of a value that was never written. */
    static final int UNWRITTEN = -2;

    /** The result of {@link #of} for a write, or for a read without a response. */
    static final int UNKNOWN = -3;

    private final TransactionHistory history;

    /** The start of each key's region of the hash table. */
    private final int[] start;

    /** Each slot holds a write plus 1, or 0 if it is free. */
    private final int[] slots;

    /**
     * For each slot, 1 plus a second write of the same value. Such a duplicate is an error only if the value is read.
     */
    private final int[] again;

    /** The write that each read returned. */
    private final int[] writes;

    WriterIndex(TransactionHistory history) {
        this.history = history;
        int keys = history.keyCount();
        int[] counts = new int[keys];
        for (int step = 0; step < history.steps(); step++) {
            counts[history.key(step)] += history.isRead(step) ? 0 : 1;
        }
        start = new int[keys + 1];
        for (int key = 0; key < keys; key++) {
            int room = counts[key] == 0 ? 0 : Integer.highestOneBit(counts[key]) << 1;
            start[key + 1] = Math.addExact(start[key], room);
        }
        slots = new int[start[keys]];
        again = new int[start[keys]];
        for (int step = 0; step < history.steps(); step++) {
            if (!history.isRead(step)) {
                add(step);
            }
        }
        writes = new int[history.steps()];
        Arrays.fill(writes, UNKNOWN);
        for (int step = 0; step < history.steps(); step++) {
            if (history.isRead(step) && history.value(step) != TransactionHistory.UNKNOWN) {
                writes[step] = find(step);
            }
        }
    }

    private void add(int step) {
        int slot = slot(history.key(step), history.value(step));
        if (slots[slot] != 0) {
            again[slot] = step + 1;
        } else {
            slots[slot] = step + 1;
        }
    }

    private int find(int read) {
        int key = history.key(read);
        int slot = start[key] == start[key + 1] ? -1 : slot(key, history.value(read));
        if (slot < 0 || slots[slot] == 0) {
            return history.value(read) == TransactionHistory.NIL ? INITIAL : UNWRITTEN;
        }
        if (again[slot] != 0 && history.ok(history.transactionOf(read))) {
            throw new IllegalArgumentException(place(slots[slot] - 1) + " and " + place(again[slot] - 1)
                    + " both write "
                    + history.valueText(read) + " to " + EdnWriter.excerpt(history.keyName(key))
                    + ", and "
                    + place(read) + " read it, which is ambiguous; write each value to a key only once");
        }
        return slots[slot] - 1;
    }

    private String place(int step) {
        int transaction = history.transactionOf(step);
        return "process " + EdnWriter.excerpt(history.processName(transaction)) + " at event "
                + history.invoked(transaction);
    }

    private int slot(int key, int value) {
        int first = start[key];
        int mask = start[key + 1] - first - 1;
        int place = value & mask;
        while (slots[first + place] != 0 && history.value(slots[first + place] - 1) != value) {
            place = place + 1 & mask;
        }
        return first + place;
    }

    /** Returns the write that a read returned, {@link #INITIAL}, {@link #UNWRITTEN} or {@link #UNKNOWN}. */
    int of(int read) {
        return writes[read];
    }
}
