package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.history.TransactionHistory;

/** Formats lists for reports. A long list is shortened to its end, which is where it differs from other versions. */
final class Lists {
    private static final int REPORTED_MAX = 4;

    private Lists() {}

    static String excerpt(TransactionHistory history, int read) {
        int list = history.value(read);
        int length = history.length(list);
        StringBuilder out = new StringBuilder("[");
        int first = length <= REPORTED_MAX + 1 ? 0 : length - REPORTED_MAX;
        if (first > 0) {
            out.append("… ").append(first).append(" more … ");
        }
        for (int i = first; i < length; i++) {
            out.append(i > first ? " " : "").append(EdnWriter.excerpt(history.valueName(history.element(list, i))));
        }
        return out.append(']').toString();
    }
}
