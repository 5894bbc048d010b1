package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.RecordedValues;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A counter. {@code add n} adds any integer, and {@code read} returns the sum. The sum of an empty counter is 0.
 */
record Counter(BigInteger initial, ModelOptions options) implements SumModel {
    @Override
    public @Nullable Model<BigInteger> withNilAsAbsent() {
        return options.nilRead() == NilRead.UNSTATED ? new Counter(initial, options.withNilAsAbsent()) : null;
    }

    @Override
    public boolean readOnly(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public Term term(Operation operation) {
        return switch (operation.function()) {
            case "add" -> new Term(integer(operation, operation.argument()), null);
            case "read" -> new Term(null, seen(operation));
            default -> throw ModelErrors.unknown(operation, "add, read");
        };
    }

    @Override
    public @Nullable BigInteger step(BigInteger sum, Operation operation) {
        Term term = term(operation);
        if (term.adds() != null) {
            return sum.add(term.adds());
        }
        return term.sees() == null || term.sees().equals(sum) ? sum : null;
    }

    private @Nullable BigInteger seen(Operation read) {
        if (read.output() != null) {
            return integer(read, read.output());
        }
        return options.foundNothing(read) ? BigInteger.ZERO : null;
    }

    @Override
    public String describe(BigInteger sum) {
        return sum.toString();
    }

    static BigInteger integer(Operation operation, @Nullable Object value) {
        if (RecordedValues.widen(value) instanceof Long number) {
            return BigInteger.valueOf(number);
        }
        if (value instanceof BigInteger number) {
            return number;
        }
        throw ModelErrors.value(operation, "an integer", value);
    }
}
