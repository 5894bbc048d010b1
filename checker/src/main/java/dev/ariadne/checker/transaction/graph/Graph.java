package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The dependency graph of a history, as adjacency lists with implicit time edges.
 *
 * <p>Real time needs no explicit edges. Transactions are numbered in order of invocation, so the transactions that were
 * invoked after a given completion have consecutive numbers up to the last one.
 */
@Internal
public final class Graph {
    /** The time edges that the graph includes. */
    public enum Time {
        NONE,
        /** Edges from each committed transaction to the next committed transaction of its process. */
        PROCESS,
        /** Edges from each committed transaction to all transactions that were invoked after it completed. */
        REALTIME;

        /** Returns this kind of time edges, or process order if the history has no real time. */
        public Time in(TransactionHistory history) {
            return this == REALTIME && !history.timed() ? PROCESS : this;
        }
    }

    private final Scope scope;
    private final int transactions;
    private final int nodes;

    /** The first edge of each node. */
    private final int[] start;

    /** The target of each edge, with the edge's kind in the lowest bits. */
    private final int[] edges;

    /**
     * For each transaction, the first transaction that was invoked after it committed, or the number of transactions if
     * there is none.
     */
    private final int[] after;

    private Graph(EdgeList list) {
        this.scope = list.scope();
        this.transactions = scope.size();
        this.nodes = list.nodes();
        this.start = new int[nodes + 1];
        this.edges = new int[list.size()];
        sort(list);
        this.after = new int[transactions];
        for (int i = 0; i < transactions; i++) {
            after[i] = scope.after(i);
        }
    }

    public static Graph of(EdgeList edges) {
        return new Graph(edges);
    }

    private void sort(EdgeList list) {
        int size = list.size();
        for (int i = 0; i < size; i++) {
            start[list.from(i) + 1]++;
        }
        for (int i = 0; i < nodes; i++) {
            start[i + 1] += start[i];
        }
        for (int i = size - 1; i >= 0; i--) { // each node's end index moves down to its start
            int from = list.from(i);
            edges[--start[from + 1]] = list.packed(i);
        }
        System.arraycopy(start, 1, start, 0, nodes);
        start[nodes] = size;
    }

    public TransactionHistory history() {
        return scope.history();
    }

    /** Converts a node number to the transaction's number in the history. */
    int transaction(int number) {
        return scope.transaction(number);
    }

    public int transactions() {
        return transactions;
    }

    int start(int node) {
        return start[node];
    }

    int end(int node) {
        return start[node + 1];
    }

    int target(int edge) {
        return edges[edge] >>> EdgeList.KIND_BITS;
    }

    int kind(int edge) {
        return edges[edge] & (1 << EdgeList.KIND_BITS) - 1;
    }

    /**
     * Returns the first transaction invoked after this one committed, or the number of transactions if there is none.
     */
    int after(int transaction) {
        return after[transaction];
    }

    /** Returns, for each committed transaction, the next committed one of its process, or -1. */
    int[] successors() {
        int[] next = new int[transactions];
        int[] last = new int[history().processCount()];
        java.util.Arrays.fill(last, -1);
        for (int i = 0; i < transactions; i++) {
            next[i] = -1;
            int transaction = scope.transaction(i);
            if (history().ok(transaction)) {
                int process = history().process(transaction);
                if (last[process] >= 0) {
                    next[last[process]] = i;
                }
                last[process] = i;
            }
        }
        return next;
    }

    /**
     * Returns the strongly connected components that contain cycles, each in ascending order. If there are none, some
     * order of all transactions respects every edge.
     */
    public java.util.List<int[]> components(Time time) {
        Digraph digraph = new Digraph(
                nodes,
                start,
                edges,
                EdgeList.KIND_BITS,
                time == Time.REALTIME ? after : null,
                time == Time.PROCESS ? successors() : null);
        return new Components(digraph, transactions).find();
    }
}
