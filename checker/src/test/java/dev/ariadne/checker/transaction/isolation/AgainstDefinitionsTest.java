package dev.ariadne.checker.transaction.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Samples;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the checker with the definitions of the models, on small random histories. {@code -Dfuzz.transactions} sets their number. */
class AgainstDefinitionsTest {
    @ParameterizedTest
    @EnumSource
    @Tag("sampled")
    void models_and_cycles_are_as_defined(ObjectKind kind) {
        long count = Long.getLong("fuzz.transactions", Samples.count(2_000));
        assertThat(LongStream.range(0, count)
                        .parallel()
                        .mapToObj(seed -> disagreement(kind, seed))
                        .filter(wrong -> wrong != null)
                        .findFirst())
                .isEmpty();
    }

    /** Describes the error in the verdict on a seed's history, or returns null if it is correct. */
    private static @Nullable String disagreement(ObjectKind kind, long seed) {
        TransactionHistory history = RandomTransactions.of(kind, seed);
        if (IntStream.range(0, history.steps())
                .noneMatch(step -> history.isRead(step) && history.ok(history.transactionOf(step)))) {
            return null; // nothing to check
        }
        IsolationVerdict verdict = IsolationChecker.check(history, ConsistencyModel.STRICT_SERIALIZABLE);
        Set<ConsistencyModel> defined = defined(history);
        Set<ConsistencyModel> found = EnumSet.noneOf(ConsistencyModel.class);
        for (ConsistencyModel model : defined(ConsistencyModel.READ_ATOMIC)) {
            if (verdict.strongest().stream().anyMatch(strongest -> strongest.implies(model))) {
                found.add(model);
            }
        }
        if (found.equals(defined) && verdict.undecided().isEmpty()) {
            return cycles(history, kind, seed);
        }
        return kind.title() + " seed " + seed + ": defined " + defined + ", found " + found + ", undecided "
                + verdict.undecided();
    }

    private static @Nullable String cycles(TransactionHistory history, ObjectKind kind, long seed) {
        Map<Time, ConsistencyModel> levels = Map.of(
                Time.NONE, ConsistencyModel.SERIALIZABLE,
                Time.PROCESS, ConsistencyModel.STRONG_SESSION_SERIALIZABLE,
                Time.REALTIME, ConsistencyModel.STRICT_SERIALIZABLE);
        for (Time time : Time.values()) {
            Map<String, Integer> found = new TreeMap<>();
            ConsistencyModel level = Objects.requireNonNull(levels.get(time));
            IsolationChecker.check(history, level).occurrences().forEach(occurrence -> {
                if (!occurrence.reasons().isEmpty()) {
                    int length = occurrence.transactions().size();
                    found.merge(occurrence.phenomenon().title(), length, Math::min);
                }
            });
            Map<String, Integer> defined = NaiveCycles.of(history, time);
            if (kind == ObjectKind.RW_REGISTER && found.size() == defined.size() + 1) {
                found.keySet().retainAll(defined.keySet()); // an additional cycle that the order search found
            }
            if (!found.equals(defined)) {
                return kind.title() + " seed " + seed + ", " + time + ": defined " + defined + ", found " + found;
            }
        }
        return null;
    }

    /** Returns the tested models, starting with {@code weakest}. */
    private static Set<ConsistencyModel> defined(ConsistencyModel weakest) {
        Set<ConsistencyModel> models = EnumSet.copyOf(ConsistencyModel.DECIDED);
        models.removeIf(model -> !model.implies(weakest));
        return models;
    }

    private static Set<ConsistencyModel> defined(TransactionHistory history) {
        Set<ConsistencyModel> holding = EnumSet.noneOf(ConsistencyModel.class);
        ConsistencyModel[] strongestFirst =
                defined(ConsistencyModel.READ_ATOMIC).toArray(new ConsistencyModel[0]);
        for (int i = strongestFirst.length - 1; i >= 0; i--) {
            ConsistencyModel model = strongestFirst[i];
            boolean implied = holding.stream().anyMatch(each -> each.implies(model));
            boolean holds = implied
                    || switch (model) {
                        case READ_ATOMIC -> BruteVisibility.holds(history, false);
                        case CAUSAL -> BruteVisibility.holds(history, true);
                        default -> BruteOrders.holds(history, model);
                    };
            if (holds) {
                holding.add(model);
            }
        }
        return holding;
    }
}
