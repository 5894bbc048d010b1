/**
 * Dependency graphs of transactions, their strongly connected components, and the shortest cycles in those components.
 */
@Internal
@NullMarked
package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.Internal;
import org.jspecify.annotations.NullMarked;
