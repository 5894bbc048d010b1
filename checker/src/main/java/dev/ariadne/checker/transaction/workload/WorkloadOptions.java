package dev.ariadne.checker.transaction.workload;

import org.jspecify.annotations.Nullable;

/**
 * The options of the workload checks.
 *
 * @param negativeBalances whether bank accounts may be overdrawn
 * @param total the sum of all bank accounts, or null to take it from the first read
 * @param linearizable whether a set element must be in every read that is invoked after the element is known
 * @param groupSize the number of keys that a long-fork read covers, or null to take it from the first read
 */
public record WorkloadOptions(
        boolean negativeBalances,
        @Nullable Long total,
        boolean linearizable,
        @Nullable Integer groupSize) {
    /** Jepsen's defaults. */
    public static final WorkloadOptions USUAL = new WorkloadOptions(false, null, false, null);
}
