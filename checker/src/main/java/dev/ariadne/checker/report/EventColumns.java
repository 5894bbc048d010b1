package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** The horizontal positions of a chart's events. Each event gets the first position that leaves space for the label that ends there. */
final class EventColumns {
    /** The position of each event, in order. */
    final Map<Integer, Integer> positions = new TreeMap<>();

    /** The position at which the last event or the last label of an indeterminate operation ends. */
    final int extent;

    /**
     * @param first the position of the first event
     * @param gap the minimum distance between two events
     */
    EventColumns(List<Operation> shown, int first, int gap, ToIntFunction<Operation> labelWidth) {
        for (Operation operation : shown) {
            positions.put(operation.invoked().event(), 0);
            if (hasEnd(operation)) {
                positions.put(endEvent(operation), 0);
            }
        }
        int position = first - gap;
        for (Map.Entry<Integer, Integer> event : positions.entrySet()) {
            position += gap;
            for (Operation operation : shown) {
                if (hasEnd(operation) && endEvent(operation) == event.getKey()) {
                    position = Math.max(position, start(operation) + labelWidth.applyAsInt(operation));
                }
            }
            event.setValue(position);
        }
        for (Operation operation : shown) {
            if (!hasEnd(operation)) {
                position = Math.max(position, start(operation) + labelWidth.applyAsInt(operation));
            }
        }
        extent = position;
    }

    static boolean hasEnd(Operation operation) {
        return operation.outcome() != Outcome.UNKNOWN;
    }

    private static int endEvent(Operation operation) {
        return Objects.requireNonNull(operation.completed()).event();
    }

    int start(Operation operation) {
        return Objects.requireNonNull(positions.get(operation.invoked().event()));
    }

    /** Returns the position of the completion, or {@code open} for an indeterminate operation. */
    int end(Operation operation, int open) {
        return hasEnd(operation) ? Objects.requireNonNull(positions.get(endEvent(operation))) : open;
    }
}
