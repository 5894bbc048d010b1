package dev.ariadne.checker.transaction.order;

import dev.ariadne.checker.transaction.graph.Dependency;
import java.util.List;

/**
 * Explains why no order exists: the dependencies force another write to lie between a read and the write that the read
 * saw.
 *
 * @param key the key's number
 * @param reader the transaction that read the key
 * @param source the transaction whose write it read, or -1 if it read the initial state
 * @param way a dependency path to the reader from the transaction whose write the reader missed
 * @param dependencies the kind of each edge on that path
 * @param before a dependency path from {@code source} to the start of {@code way}; empty if there is no source
 */
public record Contradiction(
        int key, int reader, int source, List<Integer> way, List<Dependency> dependencies, List<Integer> before) {
    public Contradiction {
        way = List.copyOf(way);
        dependencies = List.copyOf(dependencies);
        before = List.copyOf(before);
    }
}
