package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.graph.Scope;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;

/**
 * Orders all transactions so that real time and nearly all dependencies point forward. A cycle must contain a backward
 * dependency, so only the transactions that lie between the two ends of such a dependency need to be in the graph.
 *
 * <p>Transactions are placed in order of completion, with one exception. A transaction is placed after any transaction
 * on which it depends, provided that the other transaction had begun before this one completed.
 */
final class CommitOrder {
    /** The position of a transaction while its predecessors are being placed. */
    private static final int OPEN = -1;

    /**
     * A special value of {@link #reader}. It means that the writer of the preceding element has not been examined yet.
     */
    private static final int WRITER = -1;

    private final TransactionHistory history;
    private final Versions versions;

    /** The position of each transaction, from 1, or 0 if it has none yet. */
    private final int[] places;

    private int placed;

    /** The completion event of the transaction that is being placed. */
    private int now;

    /**
     * The current step of the open transaction. {@link #reader} is 1 plus the read that is being examined, which must
     * precede this step.
     */
    private int step;

    private int reader;

    /** The stack of waiting transactions, each with its step and reader. */
    private final Ints waiting = new Ints(64);

    /** Pairs of transactions in which the second should have come first. */
    private final Ints backward = new Ints(0);

    private CommitOrder(TransactionHistory history, Versions versions) {
        this.history = history;
        this.versions = versions;
        this.places = new int[history.size()];
    }

    /** Returns the transactions that may be on cycles. For a history without real time, that is all of them. */
    static Scope suspects(TransactionHistory history, Versions versions) {
        if (!history.timed()) {
            return Scope.all(history);
        }
        CommitOrder order = new CommitOrder(history, versions);
        for (int step = 0; step < history.steps(); step++) { // steps are stored in order of completion
            order.committed(history.transactionOf(step));
        }
        for (int transaction = 0; transaction < history.size(); transaction++) {
            order.open(transaction);
        }
        return Scope.of(history, order.between());
    }

    private void committed(int transaction) {
        if (places[transaction] == 0 && history.ok(transaction)) {
            now = history.ended(transaction);
            place(transaction);
        }
    }

    private void open(int transaction) {
        if (places[transaction] == 0 && !history.failed(transaction)) {
            now = TransactionHistory.NEVER;
            place(transaction);
        }
    }

    private void place(int root) {
        int transaction = root;
        begin(transaction);
        while (true) {
            int before = missing(transaction);
            if (before >= 0) {
                waiting.add(transaction);
                waiting.add(step);
                waiting.add(reader);
                transaction = before;
                begin(transaction);
                continue;
            }
            places[transaction] = ++placed;
            int top = waiting.size() - 3;
            if (top < 0) {
                return;
            }
            transaction = waiting.get(top);
            step = waiting.get(top + 1);
            reader = waiting.get(top + 2);
            waiting.truncate(top);
        }
    }

    private void begin(int transaction) {
        places[transaction] = OPEN;
        step = history.firstStep(transaction);
        reader = WRITER;
    }

    /** Returns the next unplaced predecessor of a transaction, or -1. */
    private int missing(int transaction) {
        int end = history.stepsEnd(transaction);
        for (; step < end; step++) {
            if (reader == WRITER) {
                int version = history.isRead(step) ? Versions.UNSEEN : versions.replaced(step);
                int writer = history.isRead(step) ? versions.source(step) : versions.writer(version);
                if (writer >= 0 && isMissing(history.transactionOf(writer), transaction)) {
                    return history.transactionOf(writer);
                }
                reader = version == Versions.UNSEEN ? 0 : versions.lastReader(version);
            }
            for (; reader != 0; reader = versions.readerBefore(reader - 1)) {
                int other = history.transactionOf(reader - 1);
                if (isMissing(other, transaction)) {
                    return other;
                }
            }
            reader = WRITER;
        }
        return -1;
    }

    private boolean isMissing(int before, int transaction) {
        if (places[before] > 0 || before == transaction || history.failed(before)) {
            return false;
        }
        if (places[before] == 0 && history.invoked(before) < now) {
            return true;
        }
        backward.add(transaction);
        backward.add(before);
        return false;
    }

    /** Returns the transactions that lie between the ends of some backward dependency. */
    private int[] between() {
        if (backward.size() == 0) {
            return new int[0];
        }
        int[] pairs = new int[placed + 2]; // per position: pairs starting there minus pairs just ended
        for (int i = 0; i < backward.size(); i += 2) {
            pairs[places[backward.get(i)]]++;
            pairs[places[backward.get(i + 1)] + 1]--;
        }
        for (int place = 0; place <= placed; place++) {
            pairs[place + 1] += pairs[place];
        }
        Ints between = new Ints(0);
        for (int transaction = 0; transaction < places.length; transaction++) {
            if (pairs[places[transaction]] > 0) {
                between.add(transaction);
            }
        }
        return between.toArray();
    }
}
