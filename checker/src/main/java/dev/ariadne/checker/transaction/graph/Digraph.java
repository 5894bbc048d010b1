package dev.ariadne.checker.transaction.graph;

import org.jspecify.annotations.Nullable;

/**
 * A directed graph in compressed sparse row form.
 *
 * @param nodes the number of nodes with explicit edges
 * @param start the first edge of each node, followed by the total number of edges
 * @param edges the target of each edge, shifted left
 * @param shift the number of bits by which targets are shifted
 * @param after for each transaction node, the lowest transaction node that follows it in real time; null without real
 *     time
 * @param next for each transaction node, one additional successor or -1; null if there are none
 */
@SuppressWarnings("ArrayRecordComponent") // graphs are never compared
record Digraph(int nodes, int[] start, int[] edges, int shift, int @Nullable [] after, int @Nullable [] next) {
    /** Returns the number of nodes that take part in the real-time order. */
    int timed() {
        return after == null ? 0 : after.length;
    }
}
