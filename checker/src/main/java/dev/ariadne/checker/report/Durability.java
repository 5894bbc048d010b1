package dev.ariadne.checker.report;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.RecordedValues;
import dev.ariadne.checker.history.Recorder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asserts that every acknowledged write survives. Read the system's final state after the clients have finished and the faults have
 * healed, and pass it in. Write unique values, so that one write cannot hide the loss of another.
 *
 * <p>Writes are the operations {@code write}, {@code put}, {@code delete}, {@code add}, {@code append} and {@code enqueue}, a
 * successful compare-and-set, and the writes and appends of transactions. An indeterminate write may or may not survive.
 */
public final class Durability {
    private static final int SHOWN_MAX = 5;

    /** One write. It either replaces the value of its key or adds an element to it. */
    private record Write(
            Operation operation,
            @Nullable Object key,
            @Nullable Object value,
            boolean replaces) {
        boolean isDelete() {
            return operation.function().equals("delete");
        }

        boolean precedes(Write other) {
            return operation.deadline() < other.operation.invoked().event();
        }
    }

    /** The values that a delete removes. Null matches any key or any element. */
    private record Target(@Nullable Object key, @Nullable Object element) {}

    private Durability() {}

    /**
     * Asserts that {@code survivors} contains the value of every acknowledged write. Use this for logs, queues and sets, where writes
     * do not replace each other.
     *
     * <p>A {@code delete} removes the element that is its input, or else the values of its key. A value may be missing if a delete may have
     * followed its write, and must be missing if an acknowledged delete has followed it. If {@code survivors} contains null, it is treated as a log
     * with tombstones, from which a delete removes nothing.
     *
     * @throws AssertionError if a write or a delete was lost, or if no write was acknowledged
     * @throws IllegalArgumentException if an acknowledged delete has neither a key nor an input
     */
    public static void assertHolds(Recorder history, Collection<?> survivors) {
        Set<@Nullable Object> present = elements(RecordedValues.copyOf(survivors));
        List<Write> writes = writes(history);
        List<Write> lost = present.contains(null) ? missing(writes, present) : lostDespiteDeletes(writes, present);
        failIfAny(history, lost, writes, null);
        if (!present.contains(null) && writes.stream().allMatch(write -> write.isDelete() || !write.operation.ok())) {
            throw AssertionMessages.nothingToCheck("durability", "only deletes were acknowledged", history);
        }
    }

    private static List<Write> missing(List<Write> writes, Set<@Nullable Object> present) {
        return writes.stream()
                .filter(write -> write.operation.ok() && !present.contains(write.value))
                .toList();
    }

    /** Returns the missing writes that no delete explains, and the acknowledged deletes whose value is still present. */
    private static List<Write> lostDespiteDeletes(List<Write> writes, Set<@Nullable Object> present) {
        Map<Target, List<Write>> deletes = deletesByTarget(writes);
        Map<@Nullable Object, Integer> writesOfValue = new LinkedHashMap<>();
        writes.forEach(write -> writesOfValue.merge(write.value, 1, Integer::sum));
        Set<Write> lost = new LinkedHashSet<>();
        for (Write write : writes) {
            if (write.isDelete() || !write.operation.ok()) {
                continue;
            }
            Stream<Write> ofValue = Stream.of(
                            new Target(write.key, null),
                            new Target(write.key, write.value),
                            new Target(null, write.value))
                    .flatMap(target -> deletes.getOrDefault(target, List.of()).stream());
            if (!present.contains(write.value)) {
                if (ofValue.allMatch(delete -> delete.precedes(write))) {
                    lost.add(write);
                }
            } else if (writesOfValue.getOrDefault(write.value, 0) == 1) {
                ofValue.filter(delete -> delete.operation.ok() && write.precedes(delete))
                        .findFirst()
                        .ifPresent(lost::add);
            }
        }
        return List.copyOf(lost);
    }

    /** Omits the deletes that returned false, because they removed nothing. */
    private static Map<Target, List<Write>> deletesByTarget(List<Write> writes) {
        Map<Target, List<Write>> deletes = new LinkedHashMap<>();
        for (Write write : writes) {
            if (write.isDelete() && !Boolean.FALSE.equals(write.operation.output())) {
                Target target = new Target(write.key, comparable(write.operation.input()));
                if (target.key != null || target.element != null) {
                    deletes.computeIfAbsent(target, unused -> new ArrayList<>()).add(write);
                } else {
                    checkArgument(
                            !write.operation.ok(),
                            "A delete has neither a key nor an input. Record it with a key, or with the element as its input.");
                }
            }
        }
        return deletes;
    }

    /**
     * Asserts that no key has lost an acknowledged write. The final value of a key must come from a write that was not
     * followed by an acknowledged write. If elements were added to a key, its final value must be a collection that
     * contains every acknowledged element.
     *
     * @throws AssertionError if a write was lost, or if no write was acknowledged
     * @throws IllegalArgumentException if a write was recorded without a key
     */
    public static void assertHolds(Recorder history, Map<?, ?> finalState) {
        Map<@Nullable Object, @Nullable Object> state = new LinkedHashMap<>();
        finalState.forEach((key, value) -> state.put(comparable(key), comparable(value)));
        List<Write> writes = writes(history);
        Map<Object, List<Write>> byKey = new LinkedHashMap<>();
        for (Write write : writes) {
            checkArgument(
                    write.key != null,
                    "A write was recorded without a key. Record it with a key, or pass the surviving values as a collection.");
            byKey.computeIfAbsent(write.key, unused -> new ArrayList<>()).add(write);
        }
        List<Write> lost = new ArrayList<>();
        byKey.forEach((key, ofKey) -> lost.addAll(lost(ofKey, state.get(key))));
        lost.sort(Comparator.comparingInt(write -> write.operation.invoked().event()));
        failIfAny(history, lost, writes, state);
    }

    /** Returns the lost writes of one key. Of the writes that replace the value, only the last acknowledged one can be lost. */
    private static List<Write> lost(List<Write> writes, @Nullable Object finalValue) {
        Write last = null;
        for (Write write : writes) {
            if (write.replaces && write.operation.ok()) {
                last = write;
            }
        }
        int lastInvoked = last == null ? -1 : last.operation.invoked().event();
        List<Write> candidates = writes.stream()
                .filter(write -> write.operation.deadline() > lastInvoked)
                .toList();
        if (writes.stream().allMatch(Write::replaces)) {
            boolean explained = candidates.stream().anyMatch(write -> Objects.equals(write.value, finalValue));
            return last == null || explained ? List.of() : List.of(last);
        }
        checkArgument(
                writes.stream().noneMatch(Write::replaces),
                "Key %s has both writes and appends. Check such a history with Linearizability.assertHolds.",
                Labels.value(writes.get(0).key));
        checkArgument(
                finalValue == null || finalValue instanceof Collection<?>,
                "Elements were added to key %s, so its final value must be a collection, not %s",
                Labels.value(writes.get(0).key),
                Labels.value(finalValue));
        return missing(writes, elements(finalValue));
    }

    /** Returns the writes that may have taken effect, in order of invocation. Fails if none was acknowledged. */
    private static List<Write> writes(Recorder history) {
        List<Write> writes = new ArrayList<>();
        for (Operation operation : history.history().operations()) {
            if (operation.outcome() != Outcome.FAIL) {
                addWrites(operation, writes);
            }
        }
        if (writes.stream().noneMatch(write -> write.operation.ok())) {
            throw AssertionMessages.nothingToCheck("durability", "no write was acknowledged", history);
        }
        return writes;
    }

    private static void addWrites(Operation operation, List<Write> writes) {
        Object key = comparable(operation.key());
        Object input = comparable(operation.input());
        switch (operation.function()) {
            case "write", "put" -> writes.add(new Write(operation, key, input, true));
            case "delete" -> writes.add(new Write(operation, key, null, true));
            case "add", "append", "enqueue" -> writes.add(new Write(operation, key, input, false));
            case "cas" -> {
                if (input instanceof List<?> pair && !Boolean.FALSE.equals(operation.output())) {
                    writes.add(new Write(operation, key, comparable(pair.get(1)), true));
                }
            }
            case "txn" -> addSteps(operation, writes);
            default -> {}
        }
    }

    private static void addSteps(Operation transaction, List<Write> writes) {
        // Only a transaction's last write to a register becomes visible.
        Map<@Nullable Object, Write> registers = new LinkedHashMap<>();
        for (Object each : transaction.input() instanceof List<?> steps ? steps : List.of()) {
            if (each instanceof List<?> step && step.get(0) instanceof Keyword function) {
                Object key = comparable(step.get(1));
                Object value = comparable(step.get(2));
                if (function.name().equals("w")) {
                    registers.put(key, new Write(transaction, key, value, true));
                } else if (function.name().equals("append")) {
                    writes.add(new Write(transaction, key, value, false));
                }
            }
        }
        writes.addAll(registers.values());
    }

    private static void failIfAny(
            Recorder history,
            List<Write> lost,
            List<Write> writes,
            @Nullable Map<@Nullable Object, @Nullable Object> state) {
        if (lost.isEmpty()) {
            return;
        }
        long acknowledged =
                writes.stream().filter(write -> write.operation.ok()).count();
        StringBuilder message = new StringBuilder("Acknowledged writes were lost: " + lost.size() + " of "
                + acknowledged + ", starting with " + describe(lost.get(0), state) + ".");
        for (Write write : lost.subList(0, Math.min(SHOWN_MAX, lost.size()))) {
            message.append("\n  ")
                    .append(describe(write, state))
                    .append(", acknowledged to client ")
                    .append(Labels.clean(write.operation.client()))
                    .append(AssertionMessages.completionTime(write.operation));
            if (state != null) {
                Object found = state.get(write.key);
                message.append(found == null ? "; the key is absent" : "; the key holds " + Labels.value(found));
            }
        }
        if (lost.size() > SHOWN_MAX) {
            message.append("\n  and ").append(lost.size() - SHOWN_MAX).append(" more");
        }
        throw new AssertionError(message + "\n" + history);
    }

    private static String describe(Write write, @Nullable Map<?, ?> state) {
        String value = Labels.value(write.value);
        if (write.isDelete() && state == null) {
            Object element = write.operation.input();
            value = element == null ? "the delete" : "the delete of " + Labels.value(element);
        }
        return value + (write.key == null ? "" : " for key " + Labels.value(write.key));
    }

    private static Set<@Nullable Object> elements(@Nullable Object collection) {
        Set<@Nullable Object> elements = new LinkedHashSet<>();
        if (collection instanceof Collection<?> values) {
            values.forEach(value -> elements.add(RecordedValues.widen(value)));
        }
        return elements;
    }

    private static @Nullable Object comparable(@Nullable Object value) {
        return RecordedValues.widen(RecordedValues.copyOf(value));
    }
}
