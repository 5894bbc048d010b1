/** Consistency models, the anomalies that each of them forbids, and the occurrences of anomalies in a history. */
@NullMarked
package dev.ariadne.checker.transaction.model;

import org.jspecify.annotations.NullMarked;
