package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.history.Ints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds strongly connected components in one pass without recursion (Tarjan 1972, in the variant of Pearce 2016 that
 * needs one number per node).
 *
 * <p>To represent real-time order, each invocation has a node with edges to its transaction and to the next invocation.
 * A transaction has an edge to the first invocation after its completion. A constant number of edges per transaction
 * thus represents the whole real-time order.
 */
final class Components {
    private final Digraph graph;

    /**
     * Nodes with lower numbers than this are transactions. A component is reported only if it contains at least two
     * transactions. The other nodes only connect transactions.
     */
    private final int members;

    /**
     * The rank of each node. It is 0 while the node is unvisited. While the node's component is open, it is the lowest
     * visit number that the node reaches. Afterwards it is the component's number, which is greater than all visit
     * numbers.
     */
    private final int[] rank;

    /** The nodes of open components, except their roots. */
    private final Ints pending = new Ints(64);

    private final Ints path = new Ints(64);
    private final Ints cursors = new Ints(64);
    private final Ints entered = new Ints(64);
    private final List<int[]> found = new ArrayList<>();
    private int visits = 1;
    private int component;

    Components(Digraph graph, int members) {
        this.graph = graph;
        this.members = members;
        int timed = graph.timed();
        this.rank = new int[graph.nodes() + timed];
        this.component = Integer.MAX_VALUE;
    }

    /**
     * Returns the components with at least two members. Each is in ascending order, and they are sorted by their first
     * members.
     */
    List<int[]> find() {
        for (int node = 0; node < graph.nodes(); node++) {
            if (rank[node] == 0) {
                visit(node);
            }
        }
        found.sort((a, b) -> Integer.compare(a[0], b[0]));
        return found;
    }

    private void visit(int root) {
        enter(root);
        while (path.size() > 0) {
            int top = path.size() - 1;
            int node = path.get(top);
            int lowest = rank[node];
            int cursor = cursors.get(top);
            int next;
            while (true) {
                next = successor(node, cursor++);
                if (next < 0) {
                    break;
                }
                int other = rank[next];
                if (other == 0) {
                    break;
                }
                if (other < lowest) {
                    lowest = other;
                }
            }
            rank[node] = lowest;
            if (next >= 0) {
                cursors.set(top, cursor - 1); // revisit this edge once its target has a rank
                enter(next);
            } else {
                path.truncate(top);
                cursors.truncate(top);
                leave(node, lowest);
            }
        }
    }

    /** Returns the target of a node's edge number {@code cursor}, or -1 after the last edge. */
    private int successor(int node, int cursor) {
        int nodes = graph.nodes();
        if (node >= nodes) {
            int moment = node - nodes;
            return switch (cursor) {
                case 0 -> moment;
                case 1 -> moment + 1 < graph.timed() ? node + 1 : -1;
                default -> -1;
            };
        }
        int edge = graph.start()[node] + cursor;
        int end = graph.start()[node + 1];
        if (edge < end) {
            return graph.edges()[edge] >>> graph.shift();
        }
        if (edge > end) {
            return -1;
        }
        int[] after = graph.after();
        if (after != null && node < after.length) {
            return after[node] < after.length ? nodes + after[node] : -1;
        }
        int[] next = graph.next();
        return next != null && node < next.length ? next[node] : -1;
    }

    private void enter(int node) {
        path.add(node);
        cursors.add(0);
        entered.add(visits);
        rank[node] = visits++;
    }

    private void leave(int node, int lowest) {
        int visit = entered.get(path.size());
        entered.truncate(path.size());
        if (lowest < visit) {
            pending.add(node);
            return;
        }
        int first = pending.size();
        int count = node < members ? 1 : 0;
        while (first > 0 && rank[pending.get(first - 1)] >= visit) {
            int other = pending.get(--first);
            rank[other] = component;
            count += other < members ? 1 : 0;
        }
        rank[node] = component--;
        if (count > 1) {
            add(node, first, count);
        }
        pending.truncate(first);
    }

    private void add(int node, int first, int count) {
        int[] nodes = new int[count];
        int size = 0;
        if (node < members) {
            nodes[size++] = node;
        }
        for (int i = first; i < pending.size(); i++) {
            if (pending.get(i) < members) {
                nodes[size++] = pending.get(i);
            }
        }
        Arrays.sort(nodes);
        found.add(nodes);
    }
}
