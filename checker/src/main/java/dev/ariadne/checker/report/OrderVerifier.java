package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Verifies an order that a search returned, directly against the definition of linearizability. It shares no code with
 * any search, so a "linearizable" verdict depends only on this class.
 */
public final class OrderVerifier {
    private OrderVerifier() {}

    /**
     * Returns why {@code order} is not a valid linearization of one object's operations, or an empty string if it is.
     */
    public static <S> String objection(Model<S> model, List<Operation> operations, List<Operation> order) {
        Map<Integer, Operation> known = new LinkedHashMap<>();
        operations.forEach(operation -> known.put(operation.invoked().event(), operation));
        Set<Integer> happened = new LinkedHashSet<>();
        S state = model.initial();
        int latest = -1; // the latest invocation among the operations ordered so far
        for (Operation next : order) {
            int invoked = next.invoked().event();
            if (!next.equals(known.get(invoked)) || next.outcome() == Outcome.FAIL || !happened.add(invoked)) {
                return Labels.operation(next) + " is not in the history, failed or occurs twice";
            }
            if (next.deadline() < latest) {
                return Labels.operation(next) + " comes after an operation that was invoked after it completed";
            }
            latest = Math.max(latest, invoked);
            S after = model.step(state, next);
            if (after == null) {
                return Labels.operation(next) + ": " + model.explain(state, next);
            }
            state = after;
        }
        for (Operation operation : operations) {
            if (operation.ok() && !happened.contains(operation.invoked().event())) {
                return Labels.operation(operation) + " is missing";
            }
        }
        return "";
    }
}
