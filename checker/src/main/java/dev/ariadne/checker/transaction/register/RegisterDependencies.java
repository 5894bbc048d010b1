package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.EdgeList;
import dev.ariadne.checker.transaction.graph.Scope;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import java.util.Arrays;

/**
 * Derives dependencies from register reads. A write precedes its readers, and a read of the initial state precedes all
 * writes of the key. If a transaction read a value and then wrote the key, the other readers of that value precede it.
 */
final class RegisterDependencies {
    private final TransactionHistory history;
    private final WriterIndex writers;
    private final ExternalSteps external;
    private final EdgeList edges;

    /**
     * For each write, the head of a linked list of the reads that returned it and were followed by a write to the same
     * key. The value 0 ends a list.
     */
    private final int[] replacers;

    private final int[] nextReplacer;

    private RegisterDependencies(TransactionHistory history, WriterIndex writers, ExternalSteps external) {
        this.history = history;
        this.writers = writers;
        this.external = external;
        this.edges = new EdgeList(Scope.all(history), 2 * history.steps());
        this.replacers = new int[history.steps()];
        this.nextReplacer = new int[history.steps()];
    }

    static EdgeList of(TransactionHistory history, WriterIndex writers, ExternalSteps external) {
        RegisterDependencies dependencies = new RegisterDependencies(history, writers, external);
        dependencies.findReplacers();
        dependencies.reads();
        dependencies.initial();
        return dependencies.edges;
    }

    private boolean counts(int read) {
        return history.isRead(read) && external.outerRead(read) && !history.failed(history.transactionOf(read));
    }

    private void findReplacers() {
        for (int transaction = 0; transaction < history.size(); transaction++) {
            if (!history.ok(transaction)) {
                continue;
            }
            for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
                int write = history.isRead(step) ? writers.of(step) : WriterIndex.UNKNOWN;
                if (write >= 0 && counts(step) && history.writesLater(step)) {
                    nextReplacer[step] = replacers[write];
                    replacers[write] = step + 1;
                }
            }
        }
    }

    private void reads() {
        for (int step = 0; step < history.steps(); step++) {
            int write = history.isRead(step) ? writers.of(step) : WriterIndex.UNKNOWN;
            if (write < 0 || !counts(step)) {
                continue;
            }
            int reader = history.transactionOf(step);
            if (!history.failed(history.transactionOf(write))) {
                edges.add(history.transactionOf(write), reader, Dependency.WR);
            }
            for (int next = replacers[write]; next != 0; next = nextReplacer[next - 1]) {
                edges.add(reader, history.transactionOf(next - 1), Dependency.RW);
            }
        }
    }

    /** Adds antidependencies from readers of the initial state to all writers. */
    private void initial() {
        Ints[] readers = new Ints[history.keyCount()];
        for (int step = 0; step < history.steps(); step++) {
            if (history.isRead(step) && writers.of(step) == WriterIndex.INITIAL && counts(step)) {
                int key = history.key(step);
                readers[key] = readers[key] == null ? new Ints(0) : readers[key];
                readers[key].add(history.transactionOf(step));
            }
        }
        int[] junctions = new int[history.keyCount()];
        Arrays.fill(junctions, -1);
        for (int key = 0; key < readers.length; key++) {
            if (readers[key] != null) {
                junctions[key] = edges.junction();
                for (int i = 0; i < readers[key].size(); i++) {
                    edges.add(readers[key].get(i), junctions[key], Dependency.RW);
                }
            }
        }
        for (int step = 0; step < history.steps(); step++) {
            int writer = history.transactionOf(step);
            if (!history.isRead(step) && !history.failed(writer) && junctions[history.key(step)] >= 0) {
                edges.add(junctions[history.key(step)], writer, Dependency.RW);
            }
        }
    }
}
