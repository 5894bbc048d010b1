package dev.ariadne.checker.transaction.history;

import org.jspecify.annotations.Nullable;

/** Numbers values. An integer from 0 to 2³⁰ is its own number, so most histories need no table. */
final class ValueNumbering {
    private static final int OWN = 1 << 30;

    private final Numbering others = new Numbering();

    int number(@Nullable Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return number(((Number) value).longValue());
        }
        return OWN + others.number(value);
    }

    int number(long value) {
        return value >= 0 && value < OWN ? (int) value : OWN + others.number(value);
    }

    @Nullable
    Object name(int number) {
        return number < OWN ? (Object) (long) number : others.name(number - OWN);
    }
}
