package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.RecordedValues;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A counter. {@code add n} adds any integer, and {@code read} returns the sum, or nil if the response was not recorded.
 */
record Counter(BigInteger initial) implements SumModel {
    @Override
    public boolean readOnly(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public Term term(Operation operation) {
        return switch (operation.function()) {
            case "add" -> new Term(integer(operation, operation.argument()), null);
            case "read" -> new Term(null, operation.output() == null ? null : integer(operation, operation.output()));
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
