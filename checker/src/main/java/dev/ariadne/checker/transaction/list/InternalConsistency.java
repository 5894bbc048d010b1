package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Phenomenon;

/**
 * Checks a transaction's internal consistency. A read must return the result of the transaction's previous read,
 * followed by the elements that the transaction has appended since then. It must not contain elements that the
 * transaction appends later.
 */
final class InternalConsistency {
    /** Receives anomalies. */
    interface Sink {
        void add(Phenomenon phenomenon, int key, String words, Integer... transactions);
    }

    private final TransactionHistory history;
    private final Versions versions;
    private final int transaction;

    private InternalConsistency(TransactionHistory history, Versions versions, int transaction) {
        this.history = history;
        this.versions = versions;
        this.transaction = transaction;
    }

    /** Checks a transaction that accesses some key more than once, and reports each phenomenon at most once. */
    static void check(TransactionHistory history, Versions versions, int transaction, Sink sink) {
        InternalConsistency steps = new InternalConsistency(history, versions, transaction);
        int to = history.stepsEnd(transaction);
        boolean internal = false;
        boolean future = false;
        for (int step = history.firstStep(transaction); step < to; step++) {
            if (!history.isRead(step) || history.value(step) < 0) {
                continue;
            }
            if (!internal && !steps.followsFromBefore(step)) {
                internal = true;
                sink.add(
                        Phenomenon.INTERNAL,
                        history.key(step),
                        "%1$s read " + history.keyText(step) + " as " + Lists.excerpt(history, step)
                                + ", which is inconsistent with its own earlier reads and appends",
                        transaction);
            }
            int early = future ? -1 : steps.fromLater(step);
            if (early >= 0) {
                future = true;
                sink.add(
                        Phenomenon.FUTURE_READ,
                        history.key(step),
                        "%1$s read " + history.valueText(early) + " in " + history.keyText(step)
                                + ", which it appended only afterwards",
                        transaction);
            }
        }
    }

    /**
     * Returns whether a read returns the result of the transaction's previous read, if any, followed by the elements
     * that the transaction has appended since then.
     */
    private boolean followsFromBefore(int read) {
        int key = history.key(read);
        int list = history.value(read);
        int at = history.length(list);
        for (int step = read - 1; step >= history.firstStep(transaction); step--) {
            if (history.key(step) != key) {
                continue;
            }
            if (history.isRead(step)) {
                int before = history.value(step);
                return before < 0 || (history.length(before) == at && history.commonPrefix(before, list) == at);
            }
            if (at == 0 || history.element(list, --at) != history.value(step)) {
                return false;
            }
        }
        return true;
    }

    /** Returns a later append of the same transaction whose element the read shows, or -1. */
    private int fromLater(int read) {
        int key = history.key(read);
        int list = history.value(read);
        for (int step = read + 1; step < history.stepsEnd(transaction); step++) {
            if (history.key(step) == key && !history.isRead(step) && holds(list, step)) {
                return step;
            }
        }
        return -1;
    }

    private boolean holds(int list, int append) {
        int place = versions.place(append);
        int key = history.key(append);
        if (place != Versions.UNSEEN && versions.plain(key)) {
            int index = place - versions.first(key) - 1;
            if (index < history.length(list) && history.element(list, index) == history.value(append)) {
                return true;
            }
            if (history.commonPrefix(list, versions.longest(key)) == history.length(list)) {
                return false;
            }
        }
        for (int i = 0; i < history.length(list); i++) {
            if (history.element(list, i) == history.value(append)) {
                return true;
            }
        }
        return false;
    }
}
