package dev.ariadne.checker.model;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.RecordedValues;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A register with {@code read}, {@code write v} and optionally {@code cas [from to]}. A compare-and-set returns false
 * or {@code [false actual]} if it did not swap, and anything else if it did.
 */
record Register(Cell initial, boolean compareAndSet, ModelOptions options) implements CellModel {
    Register {
        initial = cell(initial.value());
    }

    @Override
    public @Nullable Model<Cell> withNilAsAbsent() {
        return options.nilRead() == NilRead.UNSTATED
                ? new Register(initial, compareAndSet, options.withNilAsAbsent())
                : null;
    }

    @Override
    public List<Partition> partitions(History history) {
        return CellModel.super.partitions(options.observed(history));
    }

    @Override
    public Access access(Operation operation) {
        return switch (operation.function()) {
            case "read" -> read(operation);
            case "write" -> Access.write(cell(operation.argument()));
            case "cas" -> compareAndSet ? compareAndSet(operation) : refuse(operation);
            default -> refuse(operation);
        };
    }

    private Access read(Operation operation) {
        boolean known = operation.output() != null || options.foundNothing(operation);
        return known ? Access.read(cell(operation.output())) : Access.NONE;
    }

    private static Access compareAndSet(Operation operation) {
        List<?> pair = ModelErrors.pair(operation, operation.argument());
        Cell from = cell(pair.get(0));
        Object output = operation.output();
        if (output instanceof List<?> miss
                && !miss.equals(pair)
                && miss.size() == 2
                && Boolean.FALSE.equals(miss.get(0))) {
            return new Access(cell(miss.get(1)), from, null);
        }
        return Boolean.FALSE.equals(output) ? Access.miss(from) : Access.swap(from, cell(pair.get(1)));
    }

    /** Integers are widened, because a client often writes an {@code int} and reads a {@code long}. */
    private static Cell cell(@Nullable Object value) {
        return new Cell(RecordedValues.widen(value));
    }

    private Access refuse(Operation operation) {
        throw ModelErrors.unknown(operation, compareAndSet ? "read, write, cas" : "read, write");
    }
}
