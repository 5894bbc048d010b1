package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.graph.Dependencies;
import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.graph.Scope;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Inference;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Reason;
import dev.ariadne.checker.transaction.order.OrderSearch;
import dev.ariadne.checker.transaction.order.Snapshots;
import java.util.List;

/**
 * Inference for list-append histories. The order of versions is known, so every level can be decided by looking for
 * cycles.
 */
public final class ListHistory implements Inference {
    private final TransactionHistory history;
    private final Versions versions;

    /** The transactions that may be on cycles. */
    private final Scope suspects;

    private final Dependencies dependencies;

    /**
     * Derives the versions. Throws IllegalArgumentException if an element was appended twice, which makes reads
     * ambiguous.
     */
    public ListHistory(TransactionHistory history) {
        this.history = history;
        this.versions = new Versions(history);
        this.suspects = CommitOrder.suspects(history, versions);
        this.dependencies = new Dependencies(ListDependencies.of(history, versions, suspects));
    }

    @Override
    public List<Occurrence> anomalies() {
        return ListAnomalies.of(history, versions, suspects);
    }

    @Override
    public Dependencies dependencies() {
        return dependencies;
    }

    @Override
    public Reason reason(int first, int second, Dependency kind) {
        return new ListReasons(history, versions).between(first, second, kind);
    }

    @Override
    public Decision holds(ConsistencyModel model, long steps) {
        return switch (model) {
            case SNAPSHOT_ISOLATION -> snapshotIsolation(Time.NONE, steps);
            case STRONG_SESSION_SNAPSHOT_ISOLATION -> snapshotIsolation(Time.PROCESS, steps);
            case STRONG_SNAPSHOT_ISOLATION -> snapshotIsolation(Time.REALTIME, steps);
            default -> Decision.of(allows(model));
        };
    }

    private boolean allows(ConsistencyModel model) {
        return switch (model) {
            case READ_UNCOMMITTED -> dependencies.readUncommitted(Time.NONE);
            case READ_COMMITTED -> dependencies.readCommitted(Time.NONE);
            case READ_ATOMIC ->
                dependencies.readCommitted(Time.NONE)
                        && new Visibility(history, versions, false).holds(dependencies.components(Time.NONE));
            case CAUSAL ->
                dependencies.readCommitted(Time.PROCESS)
                        && new Visibility(history, versions, true).holds(dependencies.components(Time.PROCESS));
            case PREFIX -> dependencies.prefix(Time.NONE);
            case SERIALIZABLE -> dependencies.acyclic(Time.NONE);
            case STRONG_SESSION_SERIALIZABLE -> dependencies.acyclic(Time.PROCESS);
            case STRICT_SERIALIZABLE -> dependencies.acyclic(Time.REALTIME);
            default -> throw new AssertionError(model);
        };
    }

    /**
     * Decides snapshot isolation. Looking for cycles suffices, unless two transactions on a cycle appended to the same
     * key and no read shows those appends. One of the two transactions must commit before the other begins, and a
     * search has to determine which comes first.
     */
    private Decision snapshotIsolation(Time time, long steps) {
        if (!dependencies.snapshotIsolation(time)) {
            return Decision.BROKEN;
        }
        if (!versions.leavesOpen(dependencies.components(time))) {
            return Decision.HOLDS;
        }
        return OrderSearch.search(
                        history, new ListAccesses(history, versions), Snapshots.SNAPSHOT_ISOLATION, time, steps)
                .decision();
    }
}
