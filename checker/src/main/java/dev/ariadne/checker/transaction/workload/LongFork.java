package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.TransactionSteps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks keys that are written once and read in groups. Of any two reads of a group, one must have seen every write
 * that the other saw. Otherwise the writes took effect in two different orders.
 */
final class LongFork {
    private final Findings findings = new Findings();
    private final Set<@Nullable Object> written = new LinkedHashSet<>();

    /** For each group of keys, the first read that saw each subset of them. */
    private final Map<Set<@Nullable Object>, Map<Set<@Nullable Object>, Operation>> groups = new LinkedHashMap<>();

    private @Nullable Integer size;

    private LongFork(WorkloadOptions options) {
        this.size = options.groupSize();
    }

    static Findings check(History history, WorkloadOptions options) {
        LongFork fork = new LongFork(options);
        int reads = 0;
        for (Operation operation : history.operations()) {
            if (operation.function().equals("write")) {
                fork.write(operation);
            } else if (operation.ok() && operation.function().equals("read")) {
                fork.read(operation);
                reads++;
            }
        }
        fork.groups.values().forEach(fork::compare);
        fork.findings.fact("reads", reads);
        if (reads == 0) {
            fork.findings.undecided("no read succeeded");
        }
        return fork.findings;
    }

    private void write(Operation write) {
        for (List<?> step : steps(write)) {
            if (!written.add(step.get(1))) {
                findings.undecided("key " + Findings.name(step.get(1)) + " is written twice, the second time by "
                        + Findings.place(write) + "; write each key once");
            }
        }
    }

    private static List<List<?>> steps(Operation operation) {
        List<List<?>> steps = new ArrayList<>();
        String function = operation.function().substring(0, 1);
        if (TransactionSteps.of(operation) instanceof List<?> all
                && (function.equals("w") || operation.output() != null)) {
            for (Object each : all) {
                if (!(each instanceof List<?> step
                        && step.size() == 3
                        && TransactionSteps.function(step).equals(function))) {
                    steps.clear();
                    break;
                }
                steps.add(step);
            }
        }
        if (steps.isEmpty()) {
            throw new IllegalArgumentException(Findings.place(operation)
                    + ": a long-fork value must be [[:w key 1]] or [[:r key nil] …], not "
                    + Findings.name(operation.ok() ? operation.output() : operation.input()));
        }
        return steps;
    }

    private void read(Operation read) {
        Set<@Nullable Object> keys = new LinkedHashSet<>();
        Set<@Nullable Object> there = new LinkedHashSet<>();
        for (List<?> step : steps(read)) {
            keys.add(step.get(1));
            if (step.get(2) != null) {
                there.add(step.get(1));
            }
        }
        size = size == null ? keys.size() : size;
        if (keys.size() != size) {
            throw new IllegalArgumentException(Findings.place(read) + " read " + keys.size() + " keys, not " + size
                    + "; all reads must have the same group size, which --group-size sets");
        }
        groups.computeIfAbsent(keys, unused -> new LinkedHashMap<>()).putIfAbsent(there, read);
    }

    private void compare(Map<Set<@Nullable Object>, Operation> reads) {
        List<Map.Entry<Set<@Nullable Object>, Operation>> all = new ArrayList<>(reads.entrySet());
        for (int i = 0; i < all.size(); i++) {
            for (int j = i + 1; j < all.size(); j++) {
                Set<@Nullable Object> first = all.get(i).getKey();
                Set<@Nullable Object> second = all.get(j).getKey();
                if (!first.containsAll(second) && !second.containsAll(first)) {
                    findings.forbidden(
                            "forks",
                            List.of(
                                    all.get(i).getValue().invoked().event(),
                                    all.get(j).getValue().invoked().event()),
                            Findings.place(all.get(i).getValue()) + " saw the write of " + only(first, second)
                                    + " and not that of " + only(second, first) + "; "
                                    + Findings.place(all.get(j).getValue()) + " saw the opposite");
                }
            }
        }
    }

    private static String only(Set<@Nullable Object> some, Set<@Nullable Object> others) {
        return some.stream()
                .filter(key -> !others.contains(key))
                .findFirst()
                .map(Findings::name)
                .orElse("nil");
    }
}
