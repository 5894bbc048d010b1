package dev.ariadne.checker.model;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.List;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The model of an object whose initial state is unknown, because it was in use before recording began. The checker
 * tries a few candidate states that it derives from the operations.
 *
 * @param empty the model of a new, empty object
 * @param candidates returns one model per candidate state; if the operations are linearizable from any state, they are
 *     linearizable from one of these
 * @param withNilAsAbsent see {@link Model#withNilAsAbsent}
 */
@Internal
public record AnyFirst<S>(
        Model<S> empty,
        Function<List<Operation>, List<Model<S>>> candidates,
        @Nullable Model<S> withNilAsAbsent) implements Model<S> {
    @Override
    public List<Partition> partitions(History history) {
        return empty.partitions(history).stream()
                .map(partition -> {
                    if (partition.model() != empty) {
                        throw new IllegalArgumentException("--initial unknown does not support range reads");
                    }
                    return new Partition(partition.key(), this, partition.operations());
                })
                .toList();
    }

    @Override
    public S initial() {
        return empty.initial();
    }

    @Override
    public @Nullable S step(S state, Operation operation) {
        return empty.step(state, operation);
    }

    @Override
    public boolean readOnly(Operation operation) {
        return empty.readOnly(operation);
    }

    @Override
    public boolean keyed() {
        return empty.keyed();
    }
}
