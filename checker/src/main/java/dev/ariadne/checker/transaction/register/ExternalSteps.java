package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.transaction.history.TransactionHistory;

/**
 * Identifies the steps of a transaction that interact with other transactions. For each key, these are the
 * transaction's last write and any reads before its first write.
 */
final class ExternalSteps {
    /** Whether each step is its transaction's last write to the key. */
    private final boolean[] lastWrite;

    /** Whether each read precedes all of its transaction's writes to the key. */
    private final boolean[] outerRead;

    ExternalSteps(TransactionHistory history) {
        lastWrite = new boolean[history.steps()];
        outerRead = new boolean[history.steps()];
        int[] written = new int[history.keyCount()]; // per key: the last write so far, plus 1
        for (int transaction = 0; transaction < history.size(); transaction++) {
            int first = history.firstStep(transaction);
            for (int step = first; step < history.stepsEnd(transaction); step++) {
                int key = history.key(step);
                int before = written[key] - 1;
                boolean own = before >= first && before < step;
                if (history.isRead(step)) {
                    outerRead[step] = !own;
                    continue;
                }
                if (own) {
                    lastWrite[before] = false;
                }
                lastWrite[step] = true;
                written[key] = step + 1;
            }
        }
    }

    boolean lastWrite(int step) {
        return lastWrite[step];
    }

    boolean outerRead(int step) {
        return outerRead[step];
    }
}
