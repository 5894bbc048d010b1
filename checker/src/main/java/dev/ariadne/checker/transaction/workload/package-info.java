/** Checks for those of Jepsen's workloads that have their own invariant. */
@NullMarked
package dev.ariadne.checker.transaction.workload;

import org.jspecify.annotations.NullMarked;
