package dev.ariadne.checker.transaction.isolation;

import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Checks read atomic and causal consistency by their axioms (Biswas and Enea 2019), trying every order of a small
 * history. Each read must return the version of an earlier transaction, and every other visible writer of the key must
 * precede that transaction.
 */
final class BruteVisibility {
    private static final int INITIAL = -1;
    private static final int IMPOSSIBLE = -2;

    /** The source of a read of the transaction's own write. */
    private static final int OWN = -3;

    private final TransactionHistory history;
    private final boolean lists;
    private final boolean causal;
    private final List<Integer> order = new ArrayList<>();

    private BruteVisibility(TransactionHistory history, boolean causal) {
        this.history = history;
        this.lists = history.kind() == ObjectKind.LIST_APPEND;
        this.causal = causal;
    }

    static boolean holds(TransactionHistory history, boolean causal) {
        return new BruteVisibility(history, causal).goesOn();
    }

    private boolean goesOn() {
        boolean complete = true;
        for (int i = 0; i < history.size(); i++) {
            complete &= !history.ok(i) || order.contains(i);
        }
        if (complete && fits()) {
            return true;
        }
        for (int i = 0; i < history.size(); i++) {
            if (!history.failed(i) && !order.contains(i)) {
                order.add(i);
                boolean found = goesOn();
                order.remove(order.size() - 1);
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean fits() {
        int size = order.size();
        boolean[][] sees = new boolean[size][size]; // whether the later transaction sees the earlier one
        int[][] sources = new int[size][];
        for (int at = 0; at < size; at++) {
            int transaction = order.get(at);
            int first = history.firstStep(transaction);
            sources[at] = new int[history.stepsEnd(transaction) - first];
            for (int step = first; step < history.stepsEnd(transaction); step++) {
                int source = INITIAL;
                if (history.isRead(step) && history.value(step) != TransactionHistory.UNKNOWN) {
                    source = source(at, step);
                    if (source == IMPOSSIBLE) {
                        return false;
                    }
                    if (source >= 0) {
                        sees[at][source] = true;
                    }
                }
                sources[at][step - first] = source;
            }
            for (int before = 0; causal && before < size; before++) {
                int other = order.get(before);
                boolean sameProcess = history.ok(other)
                        && history.ok(transaction)
                        && history.process(other) == history.process(transaction)
                        && other < transaction;
                if (sameProcess && before > at) {
                    return false;
                }
                sees[at][before] |= sameProcess;
            }
            for (int middle = 0; causal && middle < at; middle++) {
                for (int before = 0; before < middle; before++) {
                    sees[at][before] |= sees[at][middle] && sees[middle][before];
                }
            }
        }
        for (int at = 0; at < size; at++) {
            for (int i = 0; i < sources[at].length; i++) {
                int step = history.firstStep(order.get(at)) + i;
                boolean outer = history.isRead(step) && sources[at][i] != OWN;
                if (outer && history.value(step) != TransactionHistory.UNKNOWN) {
                    for (int other = sources[at][i] + 1; other < at; other++) {
                        if (sees[at][other] && writes(order.get(other), history.key(step))) {
                            return false;
                        }
                    }
                }
            }
        }
        return true;
    }

    private boolean writes(int transaction, int key) {
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            if (!history.isRead(step) && history.key(step) == key) {
                return true;
            }
        }
        return false;
    }

    /**
     * Finds the transaction that left the key with the value that the read returned, and returns its position, which is
     * before {@code at}.
     */
    private int source(int at, int read) {
        int key = history.key(read);
        int transaction = order.get(at);
        List<Object> own = new ArrayList<>();
        for (int step = history.firstStep(transaction); step < read; step++) {
            if (!history.isRead(step) && history.key(step) == key) {
                own.add(Objects.requireNonNull(history.argument(step)));
            }
        }
        if (!lists && !own.isEmpty()) {
            return own.get(own.size() - 1).equals(history.argument(read)) ? OWN : IMPOSSIBLE;
        }
        List<Object> there = new ArrayList<>();
        int writer = INITIAL;
        int found = IMPOSSIBLE;
        for (int before = 0; before <= at; before++) {
            List<Object> seen = new ArrayList<>(there);
            seen.addAll(own);
            Object expected = lists ? seen : seen.isEmpty() ? null : seen.get(seen.size() - 1);
            if (Objects.equals(expected, history.argument(read))) {
                found = writer;
            }
            int other = order.get(before);
            if (before < at && writes(other, key)) {
                for (int step = history.firstStep(other); step < history.stepsEnd(other); step++) {
                    if (!history.isRead(step) && history.key(step) == key) {
                        there.add(Objects.requireNonNull(history.argument(step)));
                    }
                }
                writer = before;
            }
        }
        // a transaction's own append reveals which elements precede it
        return own.isEmpty() || found == writer ? found : IMPOSSIBLE;
    }
}
