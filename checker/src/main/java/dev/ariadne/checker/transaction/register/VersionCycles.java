package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Phenomenon;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Finds cycles of a key's versions, in which the writer of each version had read the previous one. */
final class VersionCycles {
    private final TransactionHistory history;
    private final WriterIndex writers;
    private final ExternalSteps external;

    /**
     * For each committed write, 1 plus the write of another transaction that its own transaction had read earlier, or 0
     * if there is none.
     */
    private final int[] before;

    private VersionCycles(TransactionHistory history, WriterIndex writers, ExternalSteps external) {
        this.history = history;
        this.writers = writers;
        this.external = external;
        this.before = new int[history.steps()];
    }

    /** Returns up to {@code max} cycles. */
    static List<Occurrence> of(TransactionHistory history, WriterIndex writers, ExternalSteps external, int max) {
        VersionCycles cycles = new VersionCycles(history, writers, external);
        int[] read = new int[history.keyCount()]; // per key: the last read of another transaction's write, plus 1
        for (int step = 0; step < history.steps(); step++) {
            cycles.step(step, read);
        }
        List<Occurrence> found = new ArrayList<>();
        int[] path = new int[history.steps()]; // per write: the start of the walk that visited it, plus 1
        for (int write = 0; write < history.steps() && found.size() < max; write++) {
            int end = cycles.follow(write, path);
            if (end >= 0) {
                found.add(cycles.occurrence(end));
            }
        }
        return found;
    }

    private void step(int step, int[] read) {
        int key = history.key(step);
        int transaction = history.transactionOf(step);
        if (history.isRead(step)) {
            if (external.outerRead(step) && writers.of(step) >= 0 && history.ok(transaction)) {
                read[key] = step + 1;
            }
        } else if (read[key] > history.firstStep(transaction)) {
            int write = writers.of(read[key] - 1);
            before[step] = history.transactionOf(write) == transaction ? 0 : write + 1;
        }
    }

    /** Follows a write's predecessors. Returns a write on a newly found cycle, or -1. */
    private int follow(int first, int[] path) {
        int write = first;
        while (path[write] == 0 && before[write] != 0) {
            path[write] = first + 1;
            write = before[write] - 1;
        }
        return path[write] == first + 1 ? write : -1;
    }

    private Occurrence occurrence(int first) {
        List<Integer> writes = new ArrayList<>();
        int write = first;
        do {
            writes.add(write);
            write = before[write] - 1;
        } while (write != first);
        Collections.reverse(writes); // each write now follows the one that its transaction read
        List<Integer> transactions = new ArrayList<>();
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < writes.size(); i++) {
            int written = writes.get(i);
            transactions.add(history.transactionOf(written));
            words.append(i == 0 ? "" : i == writes.size() - 1 ? ", and " : ", ")
                    .append('%')
                    .append(i + 1)
                    .append("$s read ")
                    .append(history.valueText(before[written] - 1))
                    .append(" and then wrote ")
                    .append(history.valueText(written));
        }
        Object key = history.keyName(history.key(first));
        words.append(" to ").append(EdnWriter.excerpt(key));
        return new Occurrence(Phenomenon.CYCLIC_VERSIONS, transactions, List.of(), key, words.toString());
    }
}
