package dev.ariadne.checker.history;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** An immutable list of operations in order of invocation. */
public final class History {
    /** The operations. Invariant: each has a higher invocation event number than the operation before it. */
    private final List<Operation> operations;

    /** Whether the history is not empty and all operations have the same key. */
    private final boolean oneKey;

    /** Creates a history from operations that are in order of invocation. */
    public History(List<Operation> operations) {
        this.operations = List.copyOf(operations);
        int last = -1;
        boolean sameKey = !operations.isEmpty();
        for (Operation operation : this.operations) {
            int event = operation.invoked().event();
            checkArgument(event > last, "an operation invoked at event %s after one invoked at event %s", event, last);
            last = event;
            sameKey =
                    sameKey && Objects.equals(operation.key(), operations.get(0).key());
        }
        oneKey = sameKey;
    }

    public List<Operation> operations() {
        return operations;
    }

    /** Groups the operations by key, in order of first use. Operations without a key are under null. */
    public Map<@Nullable Object, List<Operation>> byKey() {
        if (oneKey) {
            return Collections.singletonMap(operations.get(0).key(), operations);
        }
        Map<@Nullable Object, List<Operation>> byKey = new LinkedHashMap<>();
        for (Operation operation : operations) {
            byKey.computeIfAbsent(operation.key(), unused -> new ArrayList<>()).add(operation);
        }
        return Collections.unmodifiableMap(byKey);
    }

    /** Passes all invocations and completions to a listener, in the order of their events. */
    @Internal
    public void replay(EventListener listener) {
        PriorityQueue<Operation> running = new PriorityQueue<>(Comparator.comparingInt(Operation::completedEvent));
        for (Operation operation : operations) {
            while (!running.isEmpty()
                    && running.element().completedEvent() < operation.invoked().event()) {
                listener.completed(running.remove());
            }
            listener.invoked(operation);
            if (operation.completed() != null) {
                running.add(operation);
            }
        }
        while (!running.isEmpty()) {
            listener.completed(running.remove());
        }
    }

    /**
     * Returns this history with a new process number for every client that continues after an indeterminate operation.
     * Jepsen's tools require this, because they assume that such a process never runs again.
     */
    public History withClientsRenumbered() {
        long next = operations.stream().mapToLong(Operation::process).max().orElse(0) + 1;
        Map<Long, Long> numbers = new LinkedHashMap<>();
        Set<Long> lost = new LinkedHashSet<>();
        List<Operation> renumbered = new ArrayList<>();
        for (Operation operation : operations) {
            long process = operation.process();
            if (lost.remove(process)) {
                numbers.put(process, next++);
            }
            renumbered.add(operation.by(numbers.getOrDefault(process, process)));
            if (operation.outcome() == Outcome.UNKNOWN) {
                lost.add(process);
            }
        }
        return new History(renumbered);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof History history && operations.equals(history.operations);
    }

    @Override
    public int hashCode() {
        return operations.hashCode();
    }

    @Override
    public String toString() {
        return operations.toString();
    }
}
