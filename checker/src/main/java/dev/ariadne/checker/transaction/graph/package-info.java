/**
 * Dependency graphs of transactions, their strongly connected components, and the shortest cycles in those components.
 */
@NullMarked
package dev.ariadne.checker.transaction.graph;

import org.jspecify.annotations.NullMarked;
