package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.List;
import java.util.Map;

/** The checks for Jepsen's standard workloads, under Jepsen's names. */
public final class Workloads {
    /** The names that {@link #check} accepts. */
    public static final List<String> NAMES = List.of("bank", "set-full", "long-fork", "causal", "causal-reverse");

    /** The functions of each workload. Maelstrom's broadcast is an addition to a set. */
    private static final Map<String, List<String>> FUNCTIONS = Map.of(
            "bank", List.of("transfer", "read"),
            "set-full", List.of("add", "broadcast", "read"),
            "long-fork", List.of("write", "read"),
            "causal", List.of("read-init", "read", "write"),
            "causal-reverse", List.of("write", "read"));

    private Workloads() {}

    /**
     * Checks the history of the named workload.
     *
     * @throws IllegalArgumentException if the workload does not exist or does not support one of the operations
     */
    public static Findings check(String name, History history, WorkloadOptions options) {
        rejectUnknownFunctions(name, history);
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

    private static void rejectUnknownFunctions(String workload, History history) {
        List<String> known = FUNCTIONS.get(workload);
        for (Operation operation : history.operations()) {
            if (known != null && !known.contains(operation.function())) {
                String function = Findings.name(new Symbol(operation.function()));
                throw new IllegalArgumentException(Findings.place(operation) + ": no function " + function
                        + " in the workload " + workload + ", which has " + String.join(", ", known)
                        + "; if that function has no influence on the check, use --omit " + function);
            }
        }
    }
}
