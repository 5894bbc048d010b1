/** Infers dependencies and anomalies from transactions on append-only lists. */
@NullMarked
package dev.ariadne.checker.transaction.list;

import org.jspecify.annotations.NullMarked;
