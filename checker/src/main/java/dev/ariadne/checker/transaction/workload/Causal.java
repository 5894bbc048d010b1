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
        if (history.operations().stream()
                .noneMatch(each -> each.ok() && !each.function().equals("write"))) {
            findings.undecided("no read succeeded");
        }
        return findings;
    }

    private static @Nullable String wrong(Operation operation, long value) {
        if (operation.function().equals("write")) {
            Object written = operation.argument();
            return Objects.equals(written, value + 1)
                    ? null
                    : "can't write " + Findings.name(written) + " to register " + value + ", expected " + (value + 1);
        }
        Object read = operation.keyWasMissing() ? Long.valueOf(0) : operation.output();
        if (read == null && value > 0) {
            throw new IllegalArgumentException(
                    Findings.place(operation) + ": the verdict depends on the meaning of a read"
                            + " that returned nil; record 0 for an empty register, and the type fail for a read without a result");
        }
        return read == null || read.equals(value)
                ? null
                : "can't read " + Findings.name(read) + " from register " + value;
    }
}
