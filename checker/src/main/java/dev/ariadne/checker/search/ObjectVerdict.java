package dev.ariadne.checker.search;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.history.Operation;
import java.util.List;
import java.util.OptionalInt;

/**
 * The verdict on the operations of one object.
 *
 * @param event for a violation, the first completion that no order explains. All earlier completions have a valid
 *     order, given the final outcomes of the operations that are open at that point. For a counter, it may be
 *     the first read outside the bounds of its sum, if the earlier completions are too hard to check. For an unknown answer, it is a
 *     completion before which there is no violation. It is empty if and only if the object is linearizable
 * @param reason why the search gave up; empty unless the answer is {@code UNKNOWN}
 * @param steps the number of model steps used
 * @param operations the number of operations checked, which excludes failed ones
 * @param order the operations that took effect, in a valid order; empty unless the object is linearizable and an order
 *     was requested
 */
public record ObjectVerdict(
        Answer answer, OptionalInt event, String reason, long steps, int operations, List<Operation> order) {

    public ObjectVerdict {
        order = List.copyOf(order);
        checkArgument(event.isEmpty() == (answer == Answer.LINEARIZABLE), "%s with event %s", answer, event);
        checkArgument(reason.isEmpty() == (answer != Answer.UNKNOWN), "%s because '%s'", answer, reason);
        checkArgument(order.isEmpty() || answer == Answer.LINEARIZABLE, "%s with an order", answer);
    }

    /** Returns a linearizable verdict without an order. */
    public static ObjectVerdict linearizable(int operations, long steps) {
        return linearizable(operations, steps, List.of());
    }

    /** Returns a linearizable verdict with an order. */
    public static ObjectVerdict linearizable(int operations, long steps, List<Operation> order) {
        return new ObjectVerdict(Answer.LINEARIZABLE, OptionalInt.empty(), "", steps, operations, order);
    }

    /** Returns a verdict in which the completion at {@code event} is the first that no order explains. */
    public static ObjectVerdict notLinearizable(int operations, long steps, int event) {
        return new ObjectVerdict(Answer.NOT_LINEARIZABLE, OptionalInt.of(event), "", steps, operations, List.of());
    }

    /** Returns the verdict of a search that gave up. All completions before {@code event} have an order. */
    public static ObjectVerdict unknown(int operations, long steps, int event, String reason) {
        return new ObjectVerdict(Answer.UNKNOWN, OptionalInt.of(event), reason, steps, operations, List.of());
    }

    /** Returns this verdict with a different step count. */
    ObjectVerdict after(long stepsInAll) {
        return new ObjectVerdict(answer, event, reason, stepsInAll, operations, order);
    }

    public boolean isLinearizable() {
        return answer == Answer.LINEARIZABLE;
    }
}
