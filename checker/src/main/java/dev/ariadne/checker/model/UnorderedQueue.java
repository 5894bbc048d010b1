package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An unordered queue with {@code enqueue v} and {@code dequeue}. A dequeue returns any element, or nil if the queue was
 * empty.
 *
 * <p>An indeterminate dequeue may have removed any element, and a single state cannot say which. The model does not
 * need to know which element it was. The dequeue can always be delayed, and its effect is observable only by a dequeue
 * that finds the queue empty. The model therefore allows indeterminate dequeues only immediately before such an
 * observation, where they must remove all remaining elements. Any other operation can be ordered before them.
 */
final class UnorderedQueue implements QueueModel<UnorderedQueue.Bag> {
    /**
     * The contents of the queue.
     *
     * @param counts the multiplicity of each element
     * @param size the total number of elements
     * @param going the number of elements removed by indeterminate dequeues; at most {@code size}
     */
    record Bag(PersistentMap counts, int size, int going) {
        private static final Bag EMPTY = new Bag(PersistentMap.EMPTY, 0, 0);

        Bag with(Object element) {
            int count = counts.get(element) instanceof Integer before ? before : 0;
            return new Bag(counts.with(element, count + 1), size + 1, going);
        }

        @Nullable
        Bag without(Object element) {
            if (!(counts.get(element) instanceof Integer count)) {
                return null;
            }
            PersistentMap rest = count == 1 ? counts.without(element) : counts.with(element, count - 1);
            return new Bag(rest, size - 1, going);
        }
    }

    private final List<?> first;
    private final Bag initial;
    private final ModelOptions options;

    UnorderedQueue(Collection<?> initial, ModelOptions options) {
        Bag bag = Bag.EMPTY;
        for (Object element : initial) {
            bag = bag.with(element);
        }
        this.first = List.copyOf(initial);
        this.initial = bag;
        this.options = options;
    }

    @Override
    public Bag initial() {
        return initial;
    }

    @Override
    public boolean ordered() {
        return false;
    }

    @Override
    public boolean nilIsEmpty() {
        return options.nilRead() == NilRead.ABSENT;
    }

    @Override
    public boolean startsEmpty() {
        return initial.size() == 0;
    }

    @Override
    public Views<Bag> views(Collection<Operation> operations) {
        return new QueueViews<>(
                this,
                elements -> new UnorderedQueue(
                        first.stream().filter(elements::contains).toList(), options),
                true);
    }

    @Override
    public @Nullable Bag step(Bag bag, Operation operation) {
        Object element = turn(operation).puts();
        if (element == null) {
            return operation.ok() ? dequeue(bag, operation) : lost(bag);
        }
        return bag.going > 0 ? null : bag.with(element);
    }

    private @Nullable Bag dequeue(Bag bag, Operation operation) {
        Object taken = operation.output();
        if (taken != null) {
            return bag.going > 0 ? null : bag.without(taken);
        }
        if (options.nilRead() == NilRead.UNKNOWN) {
            throw ModelErrors.value(operation, "the removed element as its output", null);
        }
        return bag.going == bag.size ? Bag.EMPTY : null;
    }

    private static @Nullable Bag lost(Bag bag) {
        return bag.going == bag.size ? null : new Bag(bag.counts, bag.size, bag.going + 1);
    }

    @Override
    public String explain(Bag bag, Operation operation) {
        if (bag.going > 0 || !operation.ok()) {
            return QueueModel.super.explain(bag, operation);
        }
        Object taken = operation.output();
        return taken == null
                ? "it returns nothing, but the queue holds " + describe(bag)
                : "it returns " + Values.print(taken) + ", which is not in the queue";
    }

    @Override
    public String describe(Bag bag) {
        return bag.counts + (bag.going == 0 ? "" : ", " + bag.going + " of them taken");
    }
}
