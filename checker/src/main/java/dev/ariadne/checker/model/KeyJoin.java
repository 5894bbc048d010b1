package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Partitions a history that contains range reads. All keys within a range must be checked together. A key is considered
 * only if an operation other than a range read uses it, because all other keys are always empty. Joined keys are
 * adjacent in sorted order, so one pass over the sorted keys finds the partitions.
 */
final class KeyJoin {
    private final KeyValue model;
    private final List<Operation> operations;

    /** Maps every key that a range could contain to the group of adjacent keys with which it is checked. */
    private final NavigableMap<Object, Run> runs = new TreeMap<>(KeyRange.ORDER);

    /** Adjacent keys that are checked together. {@code joined} is true if a range read covers them. */
    private static final class Run {
        final List<Object> keys = new ArrayList<>();
        boolean joined;
    }

    KeyJoin(KeyValue model, List<Operation> operations) {
        this.model = model;
        this.operations = operations;
        for (Operation operation : operations) {
            if (!KeyRange.isRange(operation) && KeyRange.isOrdered(operation.key())) {
                runs.put(operation.key(), new Run());
            }
        }
        join();
    }

    /**
     * Assigns each key to a group of adjacent keys. A key joins the previous key's group if some range contains both.
     */
    private void join() {
        Map<Object, Integer> begin = new LinkedHashMap<>();
        Map<Object, Integer> end = new LinkedHashMap<>();
        for (Operation operation : operations) {
            if (KeyRange.isRange(operation)) {
                KeyRange range = KeyRange.of(operation);
                Object first = runs.ceilingKey(range.from());
                Object last = runs.lowerKey(range.to());
                if (first != null && last != null && range.contains(first)) {
                    begin.merge(first, 1, Integer::sum);
                    end.merge(last, 1, Integer::sum);
                }
            }
        }
        int open = 0;
        Run run = new Run();
        for (Map.Entry<Object, Run> each : runs.entrySet()) {
            Object key = each.getKey();
            run = open == 0 ? new Run() : run;
            open += begin.getOrDefault(key, 0);
            run.joined |= open > 0;
            run.keys.add(key);
            each.setValue(run);
            open -= end.getOrDefault(key, 0);
        }
    }

    List<Partition> partitions() {
        Map<@Nullable Object, List<Operation>> parts = new LinkedHashMap<>();
        for (Operation operation : operations) {
            parts.computeIfAbsent(part(operation), unused -> new ArrayList<>()).add(operation);
        }
        List<Partition> partitions = new ArrayList<>();
        parts.forEach((part, own) -> {
            if (part instanceof Run run) {
                partitions.add(new Partition(List.copyOf(run.keys), new JoinedKeys(model), own));
            } else if (part instanceof KeyRange range) {
                partitions.add(new Partition(List.of(range.from(), range.to()), new JoinedKeys(model), own));
            } else {
                partitions.add(new Partition(part, model, own));
            }
        });
        return partitions;
    }

    /**
     * Returns the operation's partition: a group of keys that range reads connect, a single key, or a range that
     * contains no key of the history.
     */
    private @Nullable Object part(Operation operation) {
        Object key = operation.key();
        if (!KeyRange.isRange(operation)) {
            Run run = KeyRange.isOrdered(key) ? runs.get(key) : null;
            return run != null && run.joined ? run : key;
        }
        KeyRange range = KeyRange.of(operation);
        Map.Entry<Object, Run> first = runs.ceilingEntry(range.from());
        return first != null && range.contains(first.getKey()) ? first.getValue() : range;
    }
}
