package dev.ariadne.checker.history;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses timestamps: integers in any unit, fractional numbers, or a date and time. */
final class Timestamps {
    private static final double NANOS = 1e9;

    /** The largest count of nanoseconds to which a fractional time is scaled. It is in the year 2255. */
    private static final double NANOS_MAX = 9e18;

    private static final BigDecimal NEVER = BigDecimal.valueOf(Long.MAX_VALUE);

    private Timestamps() {}

    /** Returns a timestamp as an integer, or null if the value is not a timestamp. A fractional time is rounded. */
    static @Nullable Long of(@Nullable Object time) {
        if (time instanceof Long number) {
            return number;
        }
        if (time instanceof Double || time instanceof BigDecimal) {
            double number = ((Number) time).doubleValue();
            return Math.round(number * scale(Math.abs(number)));
        }
        return time instanceof String text ? parsed(text.strip()) : null;
    }

    /** Returns the exact timestamp as a {@code Long} or a {@code BigDecimal}, or null if the value is not a timestamp. */
    static @Nullable Number number(@Nullable Object time) {
        if (time instanceof Long || time instanceof BigDecimal) {
            return (Number) time;
        }
        if (time instanceof Double number) {
            return Double.isFinite(number) ? BigDecimal.valueOf(number) : number.isNaN() ? null : of(number);
        }
        // JavaScript rounds the largest long up, and Go may use the largest unsigned one.
        return time instanceof BigInteger large && large.signum() > 0 ? Long.valueOf(Long.MAX_VALUE) : of(time);
    }

    /** Returns whether a time is at least the largest long, which marks an operation that has not returned. */
    static boolean isNever(Number time) {
        return time instanceof BigDecimal fraction
                ? fraction.compareTo(NEVER) >= 0
                : time.longValue() == Long.MAX_VALUE;
    }

    /** Converts the nanoseconds of a date to the unit of fractional times with the given magnitude. */
    static BigDecimal inUnitOf(long nanos, double largest) {
        return BigDecimal.valueOf(nanos).divide(BigDecimal.valueOf(scale(largest)), MathContext.DECIMAL128);
    }

    /** Compares two results of {@link #number}. */
    static boolean precedes(Number one, Number other) {
        return (one instanceof Long && other instanceof Long)
                ? one.longValue() < other.longValue()
                : decimal(one).compareTo(decimal(other)) < 0;
    }

    /**
     * Returns a function that turns each of the given times into an integer, and keeps their exact order. Times that
     * would round to the same integer get consecutive ones. Integers are scaled too, because Go and JavaScript write the
     * time 2.0 as 2.
     *
     * @param times results of {@link #number}
     * @param largest the magnitude that determines the unit
     */
    static ToLongFunction<Number> integers(Stream<Number> times, double largest) {
        BigDecimal[] sorted = times.map(Timestamps::decimal).sorted().toArray(BigDecimal[]::new);
        double scale = scale(largest);
        long[] integers = new long[sorted.length];
        for (int i = 0; i < sorted.length; i++) {
            if (i > 0 && sorted[i].compareTo(sorted[i - 1]) == 0) {
                integers[i] = integers[i - 1];
            } else {
                long rounded =
                        Math.min(Math.round(scale * sorted[i].doubleValue()), Long.MAX_VALUE - (sorted.length - 1 - i));
                integers[i] = Math.max(rounded, (i == 0 ? Moment.NO_TIME : integers[i - 1]) + 1);
            }
        }
        return time -> integers[Arrays.binarySearch(sorted, decimal(time))];
    }

    private static BigDecimal decimal(Number time) {
        return time instanceof BigDecimal fraction ? fraction : BigDecimal.valueOf(time.longValue());
    }

    /** Treats a time as seconds, or as the largest smaller unit in which it does not overflow. */
    private static double scale(double time) {
        double scale = NANOS;
        while (scale > 1 && time * scale >= NANOS_MAX) {
            scale /= 1e3;
        }
        return scale;
    }

    private static @Nullable Long parsed(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException noInteger) {
            return date(text.replace(' ', 'T').replace(',', '.'));
        }
    }

    private static @Nullable Long date(String text) {
        try {
            boolean zoned = text.endsWith("Z") || text.matches(".*T.*[+-].*");
            return nanos(
                    zoned
                            ? ZonedDateTime.parse(text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
                                    .toInstant()
                            : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC));
        } catch (DateTimeException noDate) {
            return null;
        }
    }

    private static long nanos(Instant instant) {
        return instant.getEpochSecond() * 1_000_000_000L + instant.getNano();
    }
}
