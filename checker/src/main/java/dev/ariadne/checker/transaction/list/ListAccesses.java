package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.order.Accesses;

/**
 * Adapts a list-append history for the order search, which sees each list as a register that holds the list's last
 * element.
 */
final class ListAccesses implements Accesses {
    private final TransactionHistory history;
    private final Versions versions;

    /** Whether some read saw an append of each transaction. */
    private final boolean[] seen;

    /** Whether each step is its transaction's last append to the key. */
    private final boolean[] last;

    ListAccesses(TransactionHistory history, Versions versions) {
        this.history = history;
        this.versions = versions;
        this.seen = new boolean[history.size()];
        this.last = new boolean[history.steps()];
        int[] later = new int[history.keyCount()]; // per key: 1 plus the last appender that was found
        for (int step = history.steps() - 1; step >= 0; step--) {
            int transaction = history.transactionOf(step);
            if (!history.isRead(step)) {
                last[step] = later[history.key(step)] != transaction + 1;
                later[history.key(step)] = transaction + 1;
                seen[transaction] |= versions.place(step) != Versions.UNSEEN;
            }
        }
    }

    @Override
    public boolean effective(int transaction) {
        return history.ok(transaction) || (seen[transaction] && !history.failed(transaction));
    }

    @Override
    public boolean lastWrite(int step) {
        return last[step];
    }

    @Override
    public int source(int step) {
        if (!history.isRead(step) || history.value(step) < 0) {
            return NONE;
        }
        return versions.source(step);
    }

    @Override
    public void orders(Orders orders) {
        for (int step = 0; step < history.steps(); step++) {
            int transaction = history.transactionOf(step);
            if (history.isRead(step) || !effective(transaction)) {
                continue;
            }
            int before = versions.writer(versions.replaced(step));
            if (before >= 0 && effective(history.transactionOf(before))) {
                orders.add(history.transactionOf(before), transaction);
            }
        }
    }
}
