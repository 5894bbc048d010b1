package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.transaction.graph.Dependencies;
import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Inference;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Reason;
import dev.ariadne.checker.transaction.order.Accesses;
import dev.ariadne.checker.transaction.order.Contradiction;
import dev.ariadne.checker.transaction.order.OrderSearch;
import dev.ariadne.checker.transaction.order.Snapshots;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Inference for register histories. The version order is unknown, so most models need a search. */
public final class RegisterHistory implements Inference, Accesses {
    private final TransactionHistory history;
    private final WriterIndex writers;
    private final ExternalSteps external;
    private final Dependencies dependencies;

    /** Whether each transaction took effect: it committed, or one of its writes was read. */
    private final boolean[] effective;

    /** Finds the writer of each read. Throws IllegalArgumentException if a read is ambiguous. */
    public RegisterHistory(TransactionHistory history) {
        this.history = history;
        this.writers = new WriterIndex(history);
        this.external = new ExternalSteps(history);
        this.dependencies = new Dependencies(RegisterDependencies.of(history, writers, external));
        this.effective = new boolean[history.size()];
        for (int i = 0; i < effective.length; i++) {
            effective[i] = history.ok(i);
        }
        for (int step = 0; step < history.steps(); step++) {
            int write = history.isRead(step) ? writers.of(step) : WriterIndex.UNKNOWN;
            if (write >= 0
                    && history.ok(history.transactionOf(step))
                    && !history.failed(history.transactionOf(write))) {
                effective[history.transactionOf(write)] = true;
            }
        }
    }

    @Override
    public List<Occurrence> anomalies() {
        return RegisterAnomalies.of(history, writers, external);
    }

    @Override
    public Dependencies dependencies() {
        return dependencies;
    }

    @Override
    public Reason reason(int first, int second, Dependency kind) {
        return new RegisterReasons(history, writers, external).between(first, second, kind);
    }

    @Override
    public Decision holds(ConsistencyModel model, long steps) {
        return switch (model) {
            case READ_UNCOMMITTED -> Decision.HOLDS; // any order of the transactions gives a consistent version order
            case READ_COMMITTED -> Decision.of(dependencies.readCommitted(Time.NONE));
            case READ_ATOMIC -> new RegisterVisibility(history, writers, external, effective).atomic();
            case CAUSAL -> new RegisterVisibility(history, writers, external, effective).causal();
            case PREFIX -> search(Snapshots.PREFIX, Time.NONE, steps);
            case SNAPSHOT_ISOLATION -> search(Snapshots.SNAPSHOT_ISOLATION, Time.NONE, steps);
            case SERIALIZABLE -> search(Snapshots.SERIALIZABLE, Time.NONE, steps);
            case STRONG_SESSION_SNAPSHOT_ISOLATION -> search(Snapshots.SNAPSHOT_ISOLATION, Time.PROCESS, steps);
            case STRONG_SNAPSHOT_ISOLATION -> search(Snapshots.SNAPSHOT_ISOLATION, Time.REALTIME, steps);
            case STRONG_SESSION_SERIALIZABLE -> search(Snapshots.SERIALIZABLE, Time.PROCESS, steps);
            case STRICT_SERIALIZABLE -> search(Snapshots.SERIALIZABLE, Time.REALTIME, steps);
            default -> throw new AssertionError(model);
        };
    }

    private Decision search(Snapshots snapshots, Time time, long steps) {
        return OrderSearch.search(history, this, snapshots, time, steps).decision();
    }

    @Override
    public @Nullable Occurrence contradiction(Time time, long steps) {
        Contradiction found = OrderSearch.search(history, this, Snapshots.SERIALIZABLE, time, steps)
                .contradiction();
        return found == null ? null : new RegisterReasons(history, writers, external).occurrence(found);
    }

    @Override
    public boolean effective(int transaction) {
        return effective[transaction];
    }

    @Override
    public boolean lastWrite(int step) {
        return external.lastWrite(step);
    }

    @Override
    public int source(int step) {
        int write = external.outerRead(step) ? writers.of(step) : NONE;
        return write == WriterIndex.INITIAL ? INITIAL : write < 0 ? NONE : write;
    }
}
