package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.graph.Graph.Time;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The dependency graph of a history, with queries for its cycles and for the levels that they violate. */
@Internal
public final class Dependencies {
    private final Graph graph;
    private final Map<Time, List<int[]>> components = new EnumMap<>(Time.class);

    public Dependencies(EdgeList edges) {
        this.graph = Graph.of(edges);
    }

    /**
     * Returns whether the dependencies, together with the given kind of time edges (none, process order or real time),
     * have no cycle.
     */
    public boolean acyclic(Time time) {
        return inGraph(time).isEmpty();
    }

    /** Returns the strongly connected components that contain cycles, as transaction numbers. */
    public List<int[]> components(Time time) {
        List<int[]> components = new ArrayList<>();
        for (int[] component : inGraph(time)) {
            components.add(Arrays.stream(component).map(graph::transaction).toArray());
        }
        return components;
    }

    /** Like {@link #components}, as node numbers of the graph. */
    private List<int[]> inGraph(Time asked) {
        Time time = asked.in(graph.history());
        List<int[]> known = components.get(time);
        if (known == null) {
            boolean none = time != Time.REALTIME
                    && components.containsKey(Time.REALTIME)
                    && inGraph(Time.REALTIME).isEmpty();
            known = none ? List.of() : graph.components(time); // real time includes process order
            components.put(time, known);
        }
        return known;
    }

    /** Returns the shortest cycles of each class. */
    public List<Cycle> cycles(Time asked) {
        Time time = asked.in(graph.history());
        return CycleFinder.find(graph, time, inGraph(time));
    }

    /** Returns whether there is no write cycle (G0). */
    public boolean readUncommitted(Time time) {
        return !hasCycle(time, ForbiddenCycles.READ_UNCOMMITTED);
    }

    /** Returns whether there is no circular information flow (G1c). */
    public boolean readCommitted(Time time) {
        return !hasCycle(time, ForbiddenCycles.READ_COMMITTED);
    }

    /** Returns whether each transaction can have read a prefix of one total commit order. */
    public boolean prefix(Time time) {
        return !hasCycle(time, ForbiddenCycles.PREFIX);
    }

    /**
     * Like {@link #prefix}, and also forbids a transaction to write a key that another transaction has written since
     * the first transaction's snapshot.
     */
    public boolean snapshotIsolation(Time time) {
        return !hasCycle(time, ForbiddenCycles.SNAPSHOT_ISOLATION);
    }

    private boolean hasCycle(Time asked, ForbiddenCycles layers) {
        Time time = asked.in(graph.history());
        int[] successors = time == Time.PROCESS ? graph.successors() : new int[0];
        for (int[] component : inGraph(time)) {
            if (layers.hasCycle(new Region(graph, component, time, successors))) {
                return true;
            }
        }
        return false;
    }
}
