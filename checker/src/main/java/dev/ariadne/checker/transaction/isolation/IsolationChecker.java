package dev.ariadne.checker.transaction.isolation;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.ariadne.checker.transaction.graph.Cycle;
import dev.ariadne.checker.transaction.graph.CycleClass;
import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.list.ListHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Inference;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Phenomenon;
import dev.ariadne.checker.transaction.model.Reason;
import dev.ariadne.checker.transaction.register.RegisterHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Decides which consistency models a history of transactions satisfies. */
public final class IsolationChecker {
    /** The budget of a search on which the requested level depends. It takes about 15 CPU-seconds. */
    private static final long STEPS_MAX = 200_000_000;

    /**
     * The budget of any other search is the larger of a base amount and an amount for each read or write. Higher values
     * leave fewer of the other levels undecided, and delay the report of a violation.
     */
    private static final long BRIEF_STEPS_MIN = 4_000_000;

    private static final long BRIEF_STEPS_EACH = 100;

    private final TransactionHistory history;
    private final Inference inference;

    private IsolationChecker(TransactionHistory history) {
        this.history = history;
        this.inference =
                history.kind() == ObjectKind.LIST_APPEND ? new ListHistory(history) : new RegisterHistory(history);
    }

    /** Decides whether a history satisfies {@code level}, and finds the strongest models that it satisfies. The decision is unknown if no committed transaction has a read. */
    public static IsolationVerdict check(TransactionHistory history, ConsistencyModel level) {
        return new IsolationChecker(time(level) == Time.REALTIME ? history.inRealTime() : history).check(level);
    }

    private IsolationVerdict check(ConsistencyModel level) {
        if (IntStream.range(0, history.size()).noneMatch(history::ok)) {
            return new IsolationVerdict(history, level, Decision.UNKNOWN, List.of(), Set.of(), Set.of());
        }
        List<Occurrence> occurrences = new ArrayList<>(inference.anomalies());
        Map<ConsistencyModel, Decision> decisions = decide(level, excluded(occurrences));
        if (decisions.get(ConsistencyModel.STRICT_SERIALIZABLE) != Decision.HOLDS) {
            for (Cycle cycle : inference.dependencies().cycles(time(level))) {
                occurrences.add(occurrence(cycle));
            }
            if (decisions.get(level) == Decision.BROKEN
                    && !excluded(occurrences).contains(level)) {
                Occurrence contradiction = inference.contradiction(time(level), STEPS_MAX);
                if (contradiction != null) {
                    occurrences.add(named(contradiction, decisions));
                }
            }
            occurrences.sort(Comparator.comparing(Occurrence::phenomenon));
        }
        Decision decision = decisions.get(level);
        if (decision == null) {
            decision = Decision.of(
                    isImplied(level, decisions) || !excluded(occurrences).contains(level));
        }
        if (decision == Decision.HOLDS
                && IntStream.range(0, history.steps())
                        .noneMatch(step -> history.isRead(step) && history.ok(history.transactionOf(step)))) {
            return new IsolationVerdict(history, level, Decision.UNKNOWN, List.of(), Set.of(), Set.of());
        }
        return new IsolationVerdict(
                history,
                level,
                decision,
                List.copyOf(occurrences),
                ConsistencyModel.strongest(having(decisions, Decision.HOLDS)),
                having(decisions, Decision.UNKNOWN));
    }

    /**
     * Names the anomaly that proves a history not serializable. If the anomaly's own cycle class would rule out a level
     * that may hold, the anomaly is reported as G2 instead.
     */
    private static Occurrence named(Occurrence contradiction, Map<ConsistencyModel, Decision> decisions) {
        Set<ConsistencyModel> excluded =
                ConsistencyModel.above(contradiction.phenomenon().excluded());
        if (Collections.disjoint(excluded, having(decisions, Decision.HOLDS))
                && Collections.disjoint(excluded, having(decisions, Decision.UNKNOWN))) {
            return contradiction;
        }
        boolean timed = contradiction.reasons().stream().anyMatch(reason -> reason.kind() == Dependency.REALTIME);
        boolean inProcess = contradiction.reasons().stream().anyMatch(reason -> reason.kind() == Dependency.PROCESS);
        Time time = timed ? Time.REALTIME : inProcess ? Time.PROCESS : Time.NONE;
        return new Occurrence(
                Phenomenon.of(CycleClass.G2, time), contradiction.transactions(), contradiction.reasons(), null, "");
    }

    /** Returns every model that the given anomalies violate. */
    private static Set<ConsistencyModel> excluded(List<Occurrence> occurrences) {
        Set<ConsistencyModel> excluded = EnumSet.noneOf(ConsistencyModel.class);
        for (Occurrence occurrence : occurrences) {
            excluded.addAll(occurrence.phenomenon().excluded());
        }
        return ConsistencyModel.above(excluded);
    }

    private static Set<ConsistencyModel> having(Map<ConsistencyModel, Decision> decisions, Decision decision) {
        Set<ConsistencyModel> having = EnumSet.noneOf(ConsistencyModel.class);
        having.addAll(Maps.filterValues(decisions, decision::equals).keySet());
        return having;
    }

    /**
     * Decides the strongest models first, so that a valid history needs only one check. Each search is brief, unless
     * {@code level} remains undecided.
     */
    private Map<ConsistencyModel, Decision> decide(ConsistencyModel level, Set<ConsistencyModel> excluded) {
        Map<ConsistencyModel, Decision> decisions = new EnumMap<>(ConsistencyModel.class);
        List<ConsistencyModel> models = Lists.reverse(ConsistencyModel.DECIDED);
        long brief = Math.min(STEPS_MAX, Math.max(BRIEF_STEPS_MIN, BRIEF_STEPS_EACH * history.steps()));
        for (ConsistencyModel model : models) {
            if (isImplied(model, decisions)) {
                decisions.put(model, Decision.HOLDS);
            } else {
                decisions.put(model, excluded.contains(model) ? Decision.BROKEN : inference.holds(model, brief));
            }
        }
        // A stronger model has more constraints, so its search may find an order that the level's own search misses.
        for (ConsistencyModel model : ConsistencyModel.DECIDED) {
            if (decisions.get(level) == Decision.UNKNOWN
                    && decisions.get(model) == Decision.UNKNOWN
                    && model.implies(level)) {
                decisions.put(model, inference.holds(model, STEPS_MAX));
                decisions.replaceAll((each, decision) ->
                        decision == Decision.UNKNOWN && isImplied(each, decisions) ? Decision.HOLDS : decision);
            }
        }
        return decisions;
    }

    /** Returns whether a model holds because a stronger one does. */
    private static boolean isImplied(ConsistencyModel model, Map<ConsistencyModel, Decision> decisions) {
        return having(decisions, Decision.HOLDS).stream().anyMatch(stronger -> stronger.implies(model));
    }

    /** Returns whether a model constrains process order, real time or neither. */
    @Internal
    public static Time time(ConsistencyModel level) {
        if (level.implies(ConsistencyModel.STRONG_READ_UNCOMMITTED)) {
            return Time.REALTIME;
        }
        return level.implies(ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED) || level == ConsistencyModel.CAUSAL
                ? Time.PROCESS
                : Time.NONE;
    }

    private Occurrence occurrence(Cycle cycle) {
        List<Reason> reasons = new ArrayList<>();
        int size = cycle.transactions().size();
        for (int i = 0; i < size; i++) {
            int first = cycle.transactions().get(i);
            int second = cycle.transactions().get((i + 1) % size);
            reasons.add(reason(first, second, cycle.dependencies().get(i)));
        }
        return new Occurrence(Phenomenon.of(cycle), cycle.transactions(), reasons, null, "");
    }

    private Reason reason(int first, int second, Dependency kind) {
        return switch (kind) {
            case WW, WR, RW -> inference.reason(first, second, kind);
            case PROCESS, REALTIME -> Reason.ofTime(kind, history, first, second);
        };
    }
}
