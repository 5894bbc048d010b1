package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.history.Ints;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Collects edges in the order in which they are found.
 *
 * <p>The nodes are the transactions of a scope, numbered from 0, followed by junctions. A junction is an auxiliary
 * node. If every transaction of one group precedes every transaction of another group for the same reason, a junction
 * between the groups avoids a quadratic number of edges.
 */
@Internal
public final class EdgeList {
    static final int KIND_BITS = 2;

    private final Scope scope;
    private final int transactions;
    private int junctions;
    private final Ints from;

    /** The target of each edge, with the edge's kind in the lowest two bits. */
    private final Ints to;

    /** Creates an empty list with an initial capacity. */
    public EdgeList(Scope scope, int room) {
        this.scope = scope;
        this.transactions = scope.history().size();
        this.from = new Ints(room);
        this.to = new Ints(room);
    }

    /**
     * Adds a ww, wr or rw edge between two nodes, each of which is a junction or a transaction. Transactions are
     * identified by their numbers in the history. Self-edges and edges that leave the scope are ignored.
     */
    public void add(int first, int second, Dependency kind) {
        int begin = node(first);
        int end = node(second);
        if (first != second && begin >= 0 && end >= 0) {
            from.add(begin);
            to.add(end << KIND_BITS | kind.code);
        }
    }

    private int node(int number) {
        return number < transactions ? scope.number(number) : number - transactions + scope.size();
    }

    /** Creates a junction. All edges to and from it must be of one kind. */
    public int junction() {
        return transactions + junctions++;
    }

    Scope scope() {
        return scope;
    }

    int nodes() {
        return scope.size() + junctions;
    }

    int size() {
        return from.size();
    }

    int from(int edge) {
        return from.get(edge);
    }

    int packed(int edge) {
        return to.get(edge);
    }
}
