package dev.ariadne.checker.transaction.model;

import dev.ariadne.checker.transaction.graph.Dependencies;
import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The facts that can be inferred from a history of transactions on one kind of object. */
@Internal
public interface Inference {
    /** Returns the anomalies that need no cycle. */
    List<Occurrence> anomalies();

    /** Returns the dependencies between the transactions. */
    Dependencies dependencies();

    /** Returns the reason for an existing ww, wr or rw dependency. */
    Reason reason(int first, int second, Dependency kind);

    /**
     * Decides one of {@link ConsistencyModel#DECIDED}. It is called for the strongest models first. It is not called
     * for a model that an anomaly excludes or that a stronger model implies.
     *
     * @param steps the budget of a search, if the model needs one
     */
    Decision holds(ConsistencyModel model, long steps);

    /**
     * Explains why no serial order respects the given time constraint, when no cycle in {@link #dependencies} shows it.
     * Returns null if an order exists or there is no short explanation.
     */
    default @Nullable Occurrence contradiction(Time time, long steps) {
        return null;
    }
}
