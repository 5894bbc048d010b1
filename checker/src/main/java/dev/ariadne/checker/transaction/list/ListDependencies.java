package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.EdgeList;
import dev.ariadne.checker.transaction.graph.Scope;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Derives dependencies from list versions, among the transactions that may be on cycles. Aborted transactions have no
 * dependencies.
 *
 * <p>An append that no read shows comes after everything in the longest read, and after every transaction that read
 * that version. The order among such appends is unknown.
 */
final class ListDependencies {
    private static final int FEW = 16;

    private final TransactionHistory history;
    private final Versions versions;
    private final EdgeList edges;

    /** For each key, the transactions with appends that no read shows. */
    private final Map<Integer, Ints> unseen = new LinkedHashMap<>();

    /** For each key with many unseen appends, the transactions that read its last known version. */
    private final Map<Integer, Ints> late = new LinkedHashMap<>();

    private ListDependencies(TransactionHistory history, Versions versions, Scope scope) {
        this.history = history;
        this.versions = versions;
        this.edges = new EdgeList(scope, 0);
    }

    static EdgeList of(TransactionHistory history, Versions versions, Scope scope) {
        ListDependencies dependencies = new ListDependencies(history, versions, scope);
        for (int i = 0; i < scope.size(); i++) {
            dependencies.appends(scope.transaction(i));
        }
        for (int i = 0; i < scope.size(); i++) {
            dependencies.reads(scope.transaction(i));
        }
        dependencies.junctions();
        return dependencies.edges;
    }

    /** Returns whether a step exists and its transaction may have committed. */
    private boolean possible(int step) {
        return step >= 0 && !history.failed(history.transactionOf(step));
    }

    private void appends(int transaction) {
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            append(step);
        }
    }

    private void append(int step) {
        if (history.isRead(step) || !possible(step)) {
            return;
        }
        if (versions.place(step) == Versions.UNSEEN) {
            unseen.computeIfAbsent(history.key(step), key -> new Ints(0)).add(history.transactionOf(step));
        }
        int before = versions.writer(versions.replaced(step));
        if (possible(before)) {
            edges.add(history.transactionOf(before), history.transactionOf(step), Dependency.WW);
        }
    }

    private void reads(int transaction) {
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            read(step);
        }
    }

    private void read(int step) {
        if (!history.isRead(step) || history.value(step) < 0 || !possible(step)) {
            return;
        }
        int reader = history.transactionOf(step);
        int version = versions.place(step);
        int writer = versions.source(step);
        if (possible(writer)) {
            edges.add(history.transactionOf(writer), reader, Dependency.WR);
        }
        if (version == Versions.UNSEEN) {
            return;
        }
        int key = history.key(step);
        if (version < versions.last(key)) {
            int next = versions.writer(version + 1);
            if (possible(next)) {
                edges.add(reader, history.transactionOf(next), Dependency.RW);
            }
            return;
        }
        Ints appenders = unseen.get(key);
        if (appenders != null && appenders.size() <= FEW) {
            add(reader, appenders);
        } else if (appenders != null) {
            late.computeIfAbsent(key, unused -> new Ints(0)).add(reader);
        }
    }

    private void junctions() {
        late.forEach((key, readers) -> {
            int junction = edges.junction();
            for (int i = 0; i < readers.size(); i++) {
                edges.add(readers.get(i), junction, Dependency.RW);
            }
            add(junction, Objects.requireNonNull(unseen.get(key)));
        });
    }

    /** Adds antidependencies (rw edges) from a reader to the transactions whose appends it did not see. */
    private void add(int from, Ints appenders) {
        for (int i = 0; i < appenders.size(); i++) {
            edges.add(from, appenders.get(i), Dependency.RW);
        }
    }
}
