package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.Ints;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The subgraph of one strongly connected component. Its transactions, called members, are renumbered from 0 in the same
 * order.
 */
final class Region {
    private static final int KIND_BITS = 3;
    private static final int EDGES_MAX = 1 << 20;

    private final Graph graph;
    private final int[] members;

    /** The local number of each junction. Junctions come after the members. */
    private final Map<Integer, Integer> junctions = new LinkedHashMap<>();

    private final int[] start;

    /** The target and kind of each edge. A node's edges are sorted by target and then by kind. */
    private final int[] edges;

    /** For each member, the first member invoked after it completed, or the number of members if there is none. */
    private final int @Nullable [] after;

    private final int @Nullable [] next;

    Region(Graph graph, int[] members, Time time, int[] successors) {
        this.graph = graph;
        this.members = members;
        Ints starts = new Ints(members.length);
        Ints targets = new Ints(members.length);
        for (int member : members) {
            starts.add(targets.size());
            addEdges(member, targets);
        }
        Integer[] nodes = junctions.keySet().toArray(new Integer[0]); // no junction has an edge to another junction
        for (int junction : nodes) {
            starts.add(targets.size());
            addEdges(junction, targets);
        }
        starts.add(targets.size());
        start = starts.toArray();
        edges = targets.toArray();
        after = time == Time.REALTIME ? new int[members.length] : null;
        next = time == Time.PROCESS ? new int[members.length] : null;
        for (int i = 0; i < members.length; i++) {
            if (after != null) {
                int place = Arrays.binarySearch(members, graph.after(members[i]));
                after[i] = place < 0 ? -place - 1 : place;
            }
            if (next != null) {
                next[i] = Math.max(-1, Arrays.binarySearch(members, successors[members[i]]));
            }
        }
    }

    private void addEdges(int node, Ints targets) {
        Ints row = new Ints(graph.end(node) - graph.start(node));
        for (int edge = graph.start(node); edge < graph.end(node); edge++) {
            int target = graph.target(edge);
            if (target >= graph.transactions() && isSmall(target)) {
                for (int through = graph.start(target); through < graph.end(target); through++) {
                    add(local(graph.target(through)), node, graph.kind(edge), row);
                }
            } else {
                add(local(target), node, graph.kind(edge), row);
            }
        }
        int[] sorted = row.toArray();
        Arrays.sort(sorted);
        for (int i = 0; i < sorted.length; i++) {
            if (i == 0 || sorted[i] != sorted[i - 1]) {
                targets.add(sorted[i]);
            }
        }
    }

    private void add(int local, int node, int kind, Ints row) {
        if (local >= 0 && (local >= members.length || members[local] != node)) {
            row.add(local << KIND_BITS | kind);
        }
    }

    /** Returns whether a junction is small enough to be expanded into direct edges. */
    private boolean isSmall(int junction) {
        return (long) (graph.end(junction) - graph.start(junction)) * members.length < EDGES_MAX;
    }

    private int local(int node) {
        if (node < graph.transactions()) {
            return Arrays.binarySearch(members, node);
        }
        return junctions.computeIfAbsent(node, unused -> members.length + junctions.size());
    }

    int size() {
        return members.length;
    }

    /** Returns the number of members and junctions. */
    int nodes() {
        return start.length - 1;
    }

    /** Converts a member's number to the transaction's number in the history. */
    int transaction(int index) {
        return graph.transaction(members[index]);
    }

    int start(int node) {
        return start[node];
    }

    int end(int node) {
        return start[node + 1];
    }

    /** Returns whether an edge is the strongest of all edges that have the same source and target. */
    boolean counts(int edge, int node) {
        return edge == start[node] || target(edge - 1) != target(edge);
    }

    int target(int edge) {
        return edges[edge] >> KIND_BITS;
    }

    int kind(int edge) {
        return edges[edge] & (1 << KIND_BITS) - 1;
    }

    /**
     * Returns the first member invoked after this one completed. Returns the number of members if there is no such
     * member, or if real time is not used.
     */
    int after(int member) {
        return after == null ? members.length : after[member];
    }

    /** Returns the next member of the same process, or -1. */
    int next(int member) {
        return next == null ? -1 : next[member];
    }

    int @Nullable [] after() {
        return after;
    }

    int @Nullable [] next() {
        return next;
    }

    /** Returns whether there is an explicit edge from one node to another. */
    boolean isTarget(int node, int other) {
        for (int edge = start[node]; edge < start[node + 1]; edge++) {
            if (target(edge) == other) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether one member directly precedes another. */
    boolean leads(int first, int second) {
        return data(first, second) != null || next(first) == second || after(first) <= second;
    }

    /** Returns the dependency from one member to another, which must exist. */
    Dependency between(int first, int second) {
        Dependency data = data(first, second);
        if (data != null) {
            return data;
        }
        return next(first) == second ? Dependency.PROCESS : Dependency.REALTIME;
    }

    private @Nullable Dependency data(int first, int second) {
        for (int edge = start[first]; edge < start[first + 1]; edge++) {
            if (target(edge) == second) {
                return Dependency.of(kind(edge));
            }
        }
        for (int edge = start[first]; edge < start[first + 1]; edge++) {
            int junction = target(edge);
            if (junction >= members.length && data(junction, second) != null) {
                return Dependency.of(kind(edge));
            }
        }
        return null;
    }
}
