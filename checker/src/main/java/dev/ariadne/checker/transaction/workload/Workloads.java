package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.history.History;
import java.util.List;

/** The checks for Jepsen's standard workloads, under Jepsen's names. */
public final class Workloads {
    /** The names that {@link #check} accepts. */
    public static final List<String> NAMES = List.of("bank", "set-full", "long-fork", "causal", "causal-reverse");

    private Workloads() {}

    /**
     * Checks the history of the named workload.
     *
     * @throws IllegalArgumentException if the workload does not exist or does not support one of the operations
     */
    public static Findings check(String name, History history, WorkloadOptions options) {
        Findings findings = switch (name) {
            case "bank" -> Bank.check(history, options);
            case "set-full" -> SetFull.check(history, options);
            case "long-fork" -> LongFork.check(history, options);
            case "causal" -> Causal.check(history);
            case "causal-reverse" -> CausalReverse.check(history);
            default ->
                throw new IllegalArgumentException("no workload '" + name + "'; there are " + String.join(", ", NAMES));
        };
        findings.count(history);
        return findings;
    }
}
