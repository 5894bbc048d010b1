package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The reference for small histories. It follows the definition of linearizability directly, and tries every order of
 * every subset of the operations, without partitioning them by object.
 */
final class BruteForce {
    private final Model<Object> model;

    /** The operations that did not fail. */
    private final List<Operation> operations;

    @SuppressWarnings("unchecked") // the model's states are only passed back to the model
    BruteForce(Model<?> model, History history) {
        this.model = (Model<Object>) model;
        this.operations = history.operations().stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
    }

    boolean isLinearizable() {
        return firstFailingEvent().isEmpty();
    }

    /** Returns the first completion that no order explains. */
    OptionalInt firstFailingEvent() {
        return operations.stream()
                .filter(Operation::ok)
                .mapToInt(Operation::deadline)
                .sorted()
                .filter(event -> !existsOrder(event, new ArrayList<>(), new LinkedHashMap<>()))
                .findFirst();
    }

    /**
     * Returns whether {@code order}, which led to {@code states}, can be extended with all operations that completed by
     * {@code event} and any subset of the operations that were open at that event.
     */
    private boolean existsOrder(int event, List<Operation> order, Map<Object, Object> states) {
        if (operations.stream().allMatch(each -> each.deadline() > event || order.contains(each))) {
            return true;
        }
        for (Operation next : operations) {
            boolean inTime = next.invoked().event() < event
                    && order.stream()
                            .noneMatch(earlier ->
                                    next.deadline() < earlier.invoked().event());
            if (order.contains(next) || !inTime) {
                continue;
            }
            Object state = model.step(states.getOrDefault(next.key(), model.initial()), next);
            if (state != null) {
                List<Operation> longer = new ArrayList<>(order);
                longer.add(next);
                Map<Object, Object> after = new LinkedHashMap<>(states);
                after.put(next.key(), state);
                if (existsOrder(event, longer, after)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Asserts that the model and real time allow {@code order}, and that it contains every successful operation. */
    static <S> void assertValidOrder(Model<S> model, List<Operation> operations, List<Operation> order) {
        S state = model.initial();
        int latest = -1;
        for (Operation operation : order) {
            state = model.step(state, operation);
            assertThat(state).as("after %s of %s", operation, order).isNotNull();
            latest = Math.max(latest, operation.invoked().event());
            assertThat(operation.deadline()).as("%s of %s", operation, order).isGreaterThan(latest);
            assertThat(operation.outcome()).isNotEqualTo(Outcome.FAIL);
        }
        assertThat(order).doesNotHaveDuplicates().isSubsetOf(operations);
        assertThat(order).containsAll(operations.stream().filter(Operation::ok).toList());
    }
}
