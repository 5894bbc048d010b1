package dev.ariadne.sim.check;

import java.math.BigDecimal;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Says how an actual value differs from the expected one. The names of the constants are part of the IDs of findings. */
@Internal
public enum Direction {
    /** A value, an element or a row is absent. */
    MISSING,
    EXTRA,
    LOWER,
    HIGHER,

    /** The values have no order. */
    OTHER;

    /** Compares two numbers of elements. */
    public static Direction ofCounts(long actual, long expected) {
        return actual < expected ? MISSING : actual > expected ? EXTRA : OTHER;
    }

    /** Compares two values, which have an order if both are decimal numbers. */
    public static Direction ofValues(String actual, String expected) {
        int order = numberIn(actual)
                .flatMap(number -> numberIn(expected).map(number::compareTo))
                .orElse(0);
        return order < 0 ? LOWER : order > 0 ? HIGHER : OTHER;
    }

    private static Optional<BigDecimal> numberIn(String text) {
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
