package dev.ariadne.checker.model;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.List;
import java.util.Objects;

/**
 * One key of a key-value store. The state is the key's value, if it has one.
 *
 * <ul>
 *   <li>{@code put v} and {@code write v} may return anything.
 *   <li>{@code get} and {@code read} return the value, or nil if the key is absent.
 *   <li>{@code delete} returns true if the key existed and false if it did not. Any other output is ignored.
 *   <li>{@code cas [from to]} returns true if it swapped. It may also return its own input in that case, as Jepsen's
 *       clients do. Otherwise it returns false or {@code [false actual]}. A nil {@code from} expects the key to be
 *       absent.
 *   <li>{@code range} has the key {@code [from to]}. It returns the entries from {@code from} (inclusive) to {@code to}
 *       (exclusive), as a map or a list of pairs. See {@link JoinedKeys}.
 * </ul>
 */
record KeyValue(Cell initial, ModelOptions options) implements CellModel {
    @Override
    public boolean keyed() {
        return true;
    }

    @Override
    public List<Partition> partitions(History history) {
        if (history.operations().stream().anyMatch(KeyRange::isRange)) {
            checkArgument(
                    initial.equals(Cell.NOTHING), "range reads cannot be checked if every key has an initial value");
            return new KeyJoin(this, options.observed(history).operations()).partitions();
        }
        return CellModel.super.partitions(options.observed(history));
    }

    @Override
    public Access access(Operation operation) {
        return switch (operation.function()) {
            case "put", "write" -> Access.write(new Cell(ModelErrors.notNil(operation, operation.argument())));
            case "get", "read" -> get(operation);
            case "delete" -> delete(operation);
            case "cas" -> compareAndSet(operation);
            default -> throw ModelErrors.unknown(operation, "put, get, delete, cas, range");
        };
    }

    private Access get(Operation operation) {
        boolean known = operation.output() != null || options.foundNothing(operation);
        return known ? Access.read(new Cell(operation.output())) : Access.NONE;
    }

    private static Access delete(Operation operation) {
        if (operation.output() instanceof Boolean found) {
            return found ? new Access(null, Cell.NOTHING, Cell.NOTHING) : Access.read(Cell.NOTHING);
        }
        return Access.write(Cell.NOTHING);
    }

    private static Access compareAndSet(Operation operation) {
        boolean late = operation.input() == null && operation.ok();
        List<?> pair = ModelErrors.pair(operation, late ? operation.output() : operation.input());
        Cell from = new Cell(pair.get(0));
        Access swap = Access.swap(from, new Cell(ModelErrors.notNil(operation, pair.get(1))));
        Object output = operation.output();
        if (!operation.ok() || Objects.equals(output, pair)) {
            return swap;
        }
        if (output instanceof Boolean swapped) {
            return swapped ? swap : Access.miss(from);
        }
        if (output instanceof List<?> miss && miss.size() == 2 && Boolean.FALSE.equals(miss.get(0))) {
            return new Access(new Cell(miss.get(1)), from, null);
        }
        throw ModelErrors.value(operation, "true, false, [false actual] or its input as its output", output);
    }
}
