package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks a register that one process reads and increments, starting at 0. Each read must return the last value, and
 * each write must write the next one.
 */
final class Causal {
    private Causal() {}

    static Findings check(History history) {
        Findings findings = new Findings();
        int steps = 0;
        for (List<Operation> operations : history.byKey().values()) {
            long value = 0;
            for (Operation operation : operations) {
                if (!operation.ok()) {
                    continue;
                }
                steps++;
                String wrong = wrong(operation, value);
                if (wrong != null) {
                    findings.forbidden("inconsistent", operation.output(), Findings.place(operation) + ": " + wrong);
                    break;
                }
                value = operation.function().equals("write") ? value + 1 : value;
            }
        }
        findings.fact("steps", steps);
        if (steps == 0) {
            findings.undecided("no operation succeeded");
        }
        return findings;
    }

    private static @Nullable String wrong(Operation operation, long value) {
        Object seen = operation.argument();
        return switch (operation.function()) {
            case "write" ->
                Objects.equals(seen, value + 1)
                        ? null
                        : "can't write " + Findings.name(seen) + " to register " + value + ", expected " + (value + 1);
            case "read", "read-init" -> {
                Object read = operation.output();
                yield read == null || read.equals(value)
                        ? null
                        : "can't read " + Findings.name(read) + " from register " + value;
            }
            default ->
                throw new IllegalArgumentException(
                        Findings.place(operation) + ": no function " + Findings.name(operation.function())
                                + " in this workload, which has read-init, read and write");
        };
    }
}
