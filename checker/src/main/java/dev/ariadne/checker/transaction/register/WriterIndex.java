package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.history.WriteIndex;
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

    /** For each write, 1 plus a later write of the same value. Such a duplicate is an error only if the value is read. */
    private final int[] again;

    /** The write that each read returned. */
    private final int[] writes;

    WriterIndex(TransactionHistory history) {
        this.history = history;
        again = new int[history.steps()];
        WriteIndex index = new WriteIndex(history, (first, second) -> again[first] = second + 1);
        writes = new int[history.steps()];
        Arrays.fill(writes, UNKNOWN);
        for (int step = 0; step < history.steps(); step++) {
            if (history.isRead(step) && history.value(step) != TransactionHistory.UNKNOWN) {
                writes[step] = find(step, index);
            }
        }
    }

    private int find(int read, WriteIndex index) {
        int write = index.find(history.key(read), history.value(read));
        if (write < 0) {
            return history.value(read) == TransactionHistory.NIL ? INITIAL : UNWRITTEN;
        }
        if (again[write] != 0 && history.ok(history.transactionOf(read))) {
            throw new IllegalArgumentException(history.placeText(write) + " and " + history.placeText(again[write] - 1)
                    + " both write " + history.valueText(read) + " to " + history.keyText(read) + ", and "
                    + history.placeText(read) + " read it, which is ambiguous; write each value to a key only once");
        }
        return write;
    }

    /** Returns the write that a read returned, {@link #INITIAL}, {@link #UNWRITTEN} or {@link #UNKNOWN}. */
    int of(int read) {
        return writes[read];
    }
}
