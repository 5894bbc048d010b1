package dev.ariadne.checker.transaction.graph;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A dependency cycle: each transaction precedes the next, and the last precedes the first.
 *
 * @param transactions the transactions' numbers, starting with the one that was invoked first
 * @param dependencies the dependency from each transaction to the next
 */
@Internal
public record Cycle(List<Integer> transactions, List<Dependency> dependencies) {
    public Cycle {
        transactions = List.copyOf(transactions);
        dependencies = List.copyOf(dependencies);
    }

    /** Returns the cycle's class, ignoring process and real-time edges. */
    public CycleClass kind() {
        return CycleClass.of(dependencies);
    }

    /** Returns whether the cycle relies on process order, on real time or on neither. */
    public Graph.Time time() {
        if (dependencies.contains(Dependency.REALTIME)) {
            return Graph.Time.REALTIME;
        }
        return dependencies.contains(Dependency.PROCESS) ? Graph.Time.PROCESS : Graph.Time.NONE;
    }
}
