/** Checks for those Jepsen workloads that have an invariant of their own, such as the bank's constant total. */
@NullMarked
package dev.ariadne.checker.transaction.workload;

import org.jspecify.annotations.NullMarked;
