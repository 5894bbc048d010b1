package dev.ariadne.checker.search;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.AnyFirst;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Partition;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the initial state of each object that was in use before recording began. It picks a state from which the
 * history is linearizable, or else the state that explains the longest prefix. If the history is not linearizable from
 * the chosen state, it is not linearizable from any state.
 */
@Internal
public final class InitialStateChooser {
    private InitialStateChooser() {}

    /** Returns the model with the chosen initial state for each object of {@code history}. */
    public static <S> Model<S> chosen(AnyFirst<S> model, History history, Limits limits) {
        List<Partition> partitions = new ArrayList<>();
        for (Partition partition : model.partitions(history)) {
            partitions.add(new Partition(
                    partition.key(), chosen(model, partition.operations(), limits), partition.operations()));
        }
        return new Chosen<>(model.empty(), partitions);
    }

    private static <S> Model<S> chosen(AnyFirst<S> model, List<Operation> operations, Limits limits) {
        List<Model<S>> candidates = model.candidates().apply(operations);
        Model<S> best = candidates.get(0);
        long farthest = -1;
        for (Model<S> candidate : candidates) {
            if (candidates.size() == 1) {
                return candidate;
            }
            ObjectVerdict verdict = new AutoEngine().check(candidate, operations, limits);
            if (verdict.answer() == Answer.LINEARIZABLE) {
                return candidate;
            }
            // An unknown verdict might be a pass, so it outranks any violation.
            long reached = verdict.event().orElse(0) + (verdict.answer() == Answer.UNKNOWN ? 1L << Integer.SIZE : 0);
            if (reached > farthest) {
                farthest = reached;
                best = candidate;
            }
        }
        return best;
    }

    /** A model with precomputed partitions. */
    private record Chosen<S>(Model<S> empty, List<Partition> partitions) implements Model<S> {
        @Override
        public List<Partition> partitions(History history) {
            return partitions;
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
}
