package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;

/**
 * Checks atomic visibility: if a transaction sees one write of another transaction, it must see all of that
 * transaction's writes. Read atomic requires this for the transactions from which the reader has read. Causal
 * consistency requires it for the reader's whole causal past, which follows from reads and process order.
 */
final class Visibility {
    private final TransactionHistory history;
    private final Versions versions;

    /** Whether to check causal consistency instead of read atomic. */
    private final boolean isCausal;

    /** For each committed transaction, the previous committed one of its process, or -1. */
    private final int[] previous;

    /** For each transaction, 1 plus the number of the last transaction whose causal past was found to contain it. */
    private final int[] seen;

    private final Ints past = new Ints(0);

    Visibility(TransactionHistory history, Versions versions, boolean isCausal) {
        this.history = history;
        this.versions = versions;
        this.isCausal = isCausal;
        this.previous = new int[history.size()];
        this.seen = new int[history.size()];
        int[] last = new int[history.processCount()];
        for (int i = 0; i < previous.length; i++) {
            previous[i] = -1;
            if (history.ok(i)) {
                previous[i] = last[history.process(i)] - 1;
                last[history.process(i)] = i + 1;
            }
        }
    }

    /** Returns true if none of the given transactions sees only some of the writes of a transaction in its past. */
    boolean holds(Iterable<int[]> transactions) {
        for (int[] some : transactions) {
            for (int transaction : some) {
                if (history.ok(transaction) && !seesPast(transaction)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean seesPast(int transaction) {
        past.truncate(0);
        seen[transaction] = transaction + 1;
        addPast(transaction, transaction);
        for (int i = 0; i < past.size(); i++) {
            if (misses(transaction, past.get(i))) {
                return false;
            }
            if (isCausal) {
                addPast(transaction, past.get(i));
            }
        }
        return true;
    }

    private void addPast(int of, int transaction) {
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            if (history.isRead(step) && history.value(step) >= 0) {
                int writer = versions.source(step);
                if (writer >= 0) {
                    add(of, history.transactionOf(writer));
                }
            }
        }
        if (isCausal && previous[transaction] >= 0) {
            add(of, previous[transaction]);
        }
    }

    private void add(int of, int transaction) {
        if (seen[transaction] != of + 1) {
            seen[transaction] = of + 1;
            past.add(transaction);
        }
    }

    /** Returns whether {@code reader} read a version that is older than a version installed by {@code writer}. */
    private boolean misses(int reader, int writer) {
        for (int step = history.firstStep(reader); step < history.stepsEnd(reader); step++) {
            if (!history.isRead(step) || versions.place(step) == Versions.UNSEEN) {
                continue;
            }
            int key = history.key(step);
            for (int other = history.firstStep(writer); other < history.stepsEnd(writer); other++) {
                if (!history.isRead(other) && history.key(other) == key) {
                    int place = versions.place(other);
                    if (place == Versions.UNSEEN || place > versions.place(step)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
