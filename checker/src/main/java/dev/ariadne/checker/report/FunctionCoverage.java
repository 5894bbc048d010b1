package dev.ariadne.checker.report;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Partition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Finds the functions about which a history shows little: those that never succeed, and conditional writes whose condition never holds. */
@Internal
public final class FunctionCoverage {
    private boolean hasSucceeded;
    private boolean isWrite;
    private boolean hasWritten;

    private FunctionCoverage() {}

    /** Returns each possible gap, such as "no cas changed the state", and whether the history has that gap. */
    public static Map<String, Boolean> gapsOf(List<Partition> partitions) {
        Map<String, FunctionCoverage> functions = new TreeMap<>();
        for (Partition partition : partitions) {
            for (Operation operation : partition.operations()) {
                functions
                        .computeIfAbsent(operation.function(), any -> new FunctionCoverage())
                        .add(partition.model(), operation);
            }
        }
        Map<String, Boolean> gaps = new LinkedHashMap<>();
        functions.forEach((function, coverage) -> {
            String subject = "no ".concat(Labels.clean(function));
            gaps.put(subject.concat(" succeeded"), !coverage.hasSucceeded);
            if (coverage.hasSucceeded && coverage.isWrite) {
                gaps.put(subject.concat(" changed the state"), !coverage.hasWritten);
            }
        });
        return gaps;
    }

    /** Returns a gap, such as "no transfer succeeded", for each function that has never succeeded. */
    public static List<String> withoutSuccess(History history) {
        Map<String, Boolean> succeeded = new TreeMap<>();
        history.operations().forEach(each -> succeeded.merge(each.function(), each.ok(), Boolean::logicalOr));
        succeeded.values().removeIf(Boolean::booleanValue);
        return succeeded.keySet().stream()
                .map(function -> "no " + Labels.clean(function) + " succeeded")
                .toList();
    }

    private void add(Model<?> model, Operation operation) {
        if (hasWritten) {
            return;
        }
        hasSucceeded |= operation.ok();
        hasWritten = operation.ok() && !model.readOnly(operation);
        // Without its output, a compare-and-set that returned false is a write again.
        isWrite = isWrite || hasWritten || !model.readOnly(operation.ended(Outcome.UNKNOWN, null));
    }
}
