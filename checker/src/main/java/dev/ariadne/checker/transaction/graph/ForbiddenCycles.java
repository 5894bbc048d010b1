package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.history.Ints;

/**
 * Decides whether a region has a cycle that a level forbids. It needs only to compute strongly connected components. A
 * level restricts which edges may follow each other, so each transaction has two copies. The <em>free</em> copy is for
 * paths that may continue with an antidependency, and the <em>bound</em> copy is for paths that may not.
 */
enum ForbiddenCycles {
    /** Cycles of ww edges. */
    READ_UNCOMMITTED,
    /** Cycles of ww and wr edges. */
    READ_COMMITTED,
    /**
     * Cycles in which every rw edge directly follows a wr or time edge, so that the missed write must have been in the
     * snapshot.
     */
    PREFIX,
    /** Cycles in which an rw edge never follows another rw edge. */
    SNAPSHOT_ISOLATION,
    /** All cycles. */
    SERIALIZABLE;

    private static final int STOP = -1;
    private static final int FREE = 0;
    private static final int BOUND = 1;

    /** Returns the copy to which an edge of this kind leads from a free copy. */
    private int step(int kind) {
        return switch (this) {
            case READ_UNCOMMITTED -> kind == 0 ? FREE : STOP;
            case READ_COMMITTED -> kind < 2 ? FREE : STOP;
            case PREFIX -> kind == 1 ? FREE : BOUND;
            case SNAPSHOT_ISOLATION -> kind < 2 ? FREE : BOUND;
            case SERIALIZABLE -> FREE;
        };
    }

    /** Returns whether the region has such a cycle. */
    boolean hasCycle(Region region) {
        boolean two = this == PREFIX || this == SNAPSHOT_ISOLATION;
        int copies = two ? 2 : 1;
        int members = region.size();
        int nodes = region.nodes();
        // Node numbering: free members, bound members, free junctions, bound junctions.
        Ints start = new Ints(copies * nodes + 1);
        Ints edges = new Ints(copies * nodes);
        for (int copy = 0; copy < copies; copy++) {
            for (int node = 0; node < members; node++) {
                start.add(edges.size());
                add(region, node, copy, edges, copies);
            }
        }
        for (int copy = 0; copy < copies; copy++) {
            for (int node = members; node < nodes; node++) {
                start.add(edges.size());
                for (int edge = region.start(node); edge < region.end(node); edge++) {
                    edges.add(region.target(edge) + copy * members);
                }
            }
        }
        start.add(edges.size());
        Digraph digraph =
                new Digraph(copies * nodes, start.toArray(), edges.toArray(), 0, region.after(), region.next());
        return !new Components(digraph, copies * members).find().isEmpty();
    }

    private void add(Region region, int node, int copy, Ints edges, int copies) {
        int members = region.size();
        for (int edge = region.start(node); edge < region.end(node); edge++) {
            int kind = region.kind(edge);
            int next = copy == BOUND && kind == 2 ? STOP : step(kind);
            if (next != STOP) {
                int target = region.target(edge);
                edges.add(
                        target < members
                                ? target + next * members
                                : copies * members + target - members + next * (region.nodes() - members));
            }
        }
        if (copy == BOUND) {
            if (region.after(node) < members) {
                // as for the free copy; the invocation nodes come after all others
                edges.add(copies * region.nodes() + region.after(node));
            }
            if (region.next(node) >= 0) {
                edges.add(region.next(node));
            }
        }
    }
}
