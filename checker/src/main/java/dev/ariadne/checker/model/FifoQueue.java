package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue with {@code enqueue v} and {@code dequeue}. A dequeue returns the element, or nil if the queue was
 * empty. An indeterminate dequeue removes the first element, if there is one.
 */
final class FifoQueue implements QueueModel<PersistentQueue> {
    private final List<?> first;
    private final PersistentQueue initial;
    private final ModelOptions options;

    FifoQueue(List<?> initial, ModelOptions options) {
        PersistentQueue queue = PersistentQueue.EMPTY;
        for (Object element : initial) {
            queue = queue.with(element);
        }
        this.first = List.copyOf(initial);
        this.initial = queue;
        this.options = options;
    }

    @Override
    public PersistentQueue initial() {
        return initial;
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public boolean nilIsEmpty() {
        return options.nilRead() == NilRead.ABSENT;
    }

    @Override
    public boolean startsEmpty() {
        return initial.isEmpty();
    }

    @Override
    public Views<PersistentQueue> views(Collection<Operation> operations) {
        return new QueueViews<>(
                this,
                elements ->
                        new FifoQueue(first.stream().filter(elements::contains).toList(), options),
                options.nilRead() == NilRead.ABSENT);
    }

    @Override
    public @Nullable PersistentQueue step(PersistentQueue queue, Operation operation) {
        Object element = turn(operation).puts();
        return element == null ? dequeue(queue, operation) : queue.with(element);
    }

    private @Nullable PersistentQueue dequeue(PersistentQueue queue, Operation operation) {
        Object taken = operation.output();
        if (!operation.ok() || (taken == null && options.nilRead() == NilRead.UNKNOWN)) {
            return queue.withoutFirst();
        }
        return Objects.equals(queue.first(), taken) ? queue.withoutFirst() : null;
    }

    @Override
    public String explain(PersistentQueue queue, Operation operation) {
        String first = queue.isEmpty() ? "the queue is empty" : "the first element is " + Values.print(queue.first());
        return operation.output() == null
                ? "it returns nothing, but " + first
                : "it returns " + Values.print(operation.output()) + ", but " + first;
    }
}
