package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The possible states of an object after each completion, until no possible state remains.
 *
 * @param columns the last completions, oldest first, ending with the failing one
 * @param earlier the number of earlier completions that are omitted
 * @param reasons the distinct reasons why the model rejects the failing operation, for the states that are possible
 *     just before that operation completes
 * @param complete false if the budget ran out before the failing completion
 */
record PossibleStates(List<Column> columns, int earlier, List<String> reasons, boolean complete) {
    /** The maximum number of states shown per column. */
    static final int STATES_MAX = 24;

    private static final int COLUMNS_MAX = 60;

    /** The step budget is a base amount plus an amount per operation. */
    private static final long STEPS_MIN = 1_000_000;

    private static final int STEPS_EACH = 100;

    /**
     * The possible states after one completion.
     *
     * @param states the states reachable with any of the open operations applied; at most {@link #STATES_MAX} + 1
     */
    record Column(Operation operation, List<String> states) {}

    PossibleStates {
        columns = List.copyOf(columns);
        reasons = List.copyOf(reasons);
    }

    static <S> PossibleStates of(Model<S> model, Prefix prefix) {
        long stepBudget = STEPS_MIN + (long) STEPS_EACH * prefix.size();
        Frontier<S> frontier = new Frontier<>(model, stepBudget);
        BitSet needed = prefix.completed();
        int earlier = Math.max(0, needed.cardinality() - COLUMNS_MAX);
        int[] slots = new int[prefix.size()];
        List<Column> columns = new ArrayList<>();
        Set<String> reasons = new LinkedHashSet<>();
        int completions = 0;
        for (int step = 0; step < prefix.steps() && !frontier.gaveUp(); step++) {
            int number = prefix.numberAt(step);
            Operation operation = prefix.operation(number);
            if (!prefix.isCompletion(step)) {
                if (needed.get(number) || !model.readOnly(operation)) {
                    slots[number] = frontier.invoke(operation, needed.get(number));
                }
                continue;
            }
            if (number == prefix.last()) {
                for (S state : frontier.states(STATES_MAX + 1)) {
                    if (model.step(state, operation) == null) {
                        reasons.add(Labels.reason(model.explain(state, operation)));
                    }
                }
            }
            frontier.complete(slots[number]);
            if (completions++ >= earlier && !frontier.gaveUp()) {
                columns.add(new Column(operation, describe(model, frontier.states(STATES_MAX + 1))));
            }
        }
        return new PossibleStates(columns, earlier, new ArrayList<>(reasons), !frontier.gaveUp());
    }

    private static <S> List<String> describe(Model<S> model, List<S> states) {
        return states.stream()
                .map(state -> Labels.shorten(Labels.clean(model.describe(state))))
                .sorted()
                .toList();
    }
}
