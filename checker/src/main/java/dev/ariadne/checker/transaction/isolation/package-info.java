/**
 * Decides whether a history of transactions satisfies a consistency model, and finds the anomalies if it does not. The
 * entry point is {@link dev.ariadne.checker.transaction.isolation.IsolationChecker}.
 *
 * <p>The method follows Adya (1999) and Elle (Kingsbury and Alvaro 2020). Reads and writes reveal dependencies between
 * transactions, and each model forbids certain cycles of them.
 */
@NullMarked
package dev.ariadne.checker.transaction.isolation;

import org.jspecify.annotations.NullMarked;
