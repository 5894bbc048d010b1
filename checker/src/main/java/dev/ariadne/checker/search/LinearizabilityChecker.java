package dev.ariadne.checker.search;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Decides whether a history is linearizable (Herlihy and Wing 1990). It is linearizable if each operation can take
 * effect at one instant between its invocation and its completion, in such a way that the model produces the outputs
 * that the clients saw.
 *
 * <p>A history of several objects is linearizable if and only if each object's history is, so each of the
 * {@link Model#partitions} is checked separately.
 */
public final class LinearizabilityChecker {
    private static volatile VerdictListener listener = (model, history, verdict) -> {};

    /** Lets a test framework observe the verdicts of {@link #check(Model, History, Limits)}, on the calling thread. */
    @Internal
    public interface VerdictListener {
        void checked(Model<?> model, History history, Verdict verdict);
    }

    private LinearizabilityChecker() {}

    @Internal
    public static void listenWith(VerdictListener replacement) {
        listener = replacement;
    }

    /**
     * Checks a history, with the same results as {@code ariadne check}. The answer is unknown if no read has succeeded,
     * or if the history has writes and none of them is known to have taken effect.
     *
     * @throws IllegalArgumentException if the model does not support one of the operations, or if the verdict depends on
     *     the {@linkplain dev.ariadne.checker.model.ModelOptions.NilRead#UNSTATED unstated meaning} of a nil read
     */
    public static Verdict check(Model<?> model, History history, Limits limits) {
        Verdict result = NilReads.check(
                model,
                history,
                each -> {
                    List<Partition> partitions = each.partitions(history);
                    return check(new AutoEngine(), partitions, limits, 1).about(history, partitions);
                },
                verdict -> verdict.isVacuous() ? Answer.LINEARIZABLE : verdict.answer());
        listener.checked(model, history, result);
        return result;
    }

    /**
     * Checks a history by the definition, so that it needs no successful read. If any partition is not linearizable, the
     * history is not linearizable. Otherwise, if the answer for any partition is unknown, the answer for the history is unknown.
     *
     * @throws IllegalArgumentException if the model does not support one of the operations
     */
    @Internal
    public static Verdict check(Engine engine, Model<?> model, History history, Limits limits) {
        Verdict verdict = check(engine, model.partitions(history), limits, 1);
        return new Verdict(verdict.objects(), Optional.of(OutcomeCounts.of(history)), Optional.empty());
    }

    /**
     * Checks partitions on up to {@code jobs} threads. The verdict does not depend on the number of threads.
     *
     * @param engine must be thread-safe, as the engines of this package are
     */
    @Internal
    public static Verdict check(Engine engine, List<Partition> partitions, Limits limits, int jobs) {
        boolean shown =
                partitions.size() == 1 && engine.showsAll(partitions.get(0).model());
        if (!shown) {
            refuseMalformed(partitions);
        }
        List<Supplier<Verdict.OfObject>> objects = new ArrayList<>();
        for (Partition partition : partitions) {
            objects.add(() -> new Verdict.OfObject(
                    partition.key(), engine.check(partition.model(), partition.operations(), limits)));
        }
        return new Verdict(ParallelTasks.inOrder(objects, jobs));
    }

    /**
     * Passes every operation to its model once, so that a malformed one is rejected even if no search would reach it.
     *
     * @throws IllegalArgumentException if a model does not support one of the operations
     */
    public static void refuseMalformed(List<Partition> partitions) {
        for (Partition partition : partitions) {
            refuseMalformed(partition.model(), partition.operations());
        }
    }

    static <S> void refuseMalformed(Model<S> model, List<Operation> operations) {
        if (model instanceof CellModel cells) {
            operations.forEach(cells::access);
            return;
        }
        S initial = model.initial();
        for (Operation operation : operations) {
            model.step(initial, operation);
        }
    }
}
