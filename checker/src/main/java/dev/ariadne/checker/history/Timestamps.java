package dev.ariadne.checker.history;

import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses timestamps: integers in any unit, fractional numbers, or a date and time. */
final class Timestamps {
    private static final double NANOS = 1e9;

    /** The largest count of nanoseconds to which a fractional time is scaled. It is in the year 2255. */
    private static final double NANOS_MAX = 9e18;

    private Timestamps() {}

    /** Returns a number that orders the timestamp within its file, or null if the value is not a timestamp. */
    static @Nullable Long of(@Nullable Object time) {
        if (time instanceof Long number) {
            return number;
        }
        if (time instanceof Double number) {
            return Math.round(number * scale(Math.abs(number)));
        }
        return time instanceof String text ? parsed(text.strip()) : null;
    }

    /** Returns a timestamp as a {@code Long} or a {@code Double}, or null if the value is not a timestamp. */
    static @Nullable Number number(@Nullable Object time) {
        if (time instanceof Long || time instanceof Double) {
            return (Number) time;
        }
        // JavaScript rounds the largest long up, and Go may use the largest unsigned one.
        return time instanceof BigInteger large && large.signum() > 0 ? Long.valueOf(Long.MAX_VALUE) : of(time);
    }

    /** Returns whether a time is the largest one, which marks an operation that has not returned. */
    static boolean isNever(Number time) {
        return time.longValue() == Long.MAX_VALUE;
    }

    /** Compares two results of {@link #number}. A double cannot represent every count of nanoseconds. */
    static boolean precedes(Number one, Number other) {
        return (one instanceof Long && other instanceof Long)
                ? one.longValue() < other.longValue()
                : one.doubleValue() < other.doubleValue();
    }

    /** Like {@link #of(Object)}, and multiplies a number by the {@link #commonScale} of its file. */
    static @Nullable Long of(@Nullable Object time, double scale) {
        boolean isScaled = time instanceof Double || (time instanceof Long && scale != 1);
        return isScaled && time instanceof Number number
                ? Long.valueOf(Math.round(number.doubleValue() * scale))
                : of(time);
    }

    /**
     * Returns the factor that turns all numeric times of a file into integers. It applies to integers too, because Go and
     * JavaScript write the time 2.0 as 2.
     *
     * @param hasFractions whether any time in the file is a fractional number
     * @param times the times that determine the unit
     */
    static double commonScale(boolean hasFractions, List<?> times) {
        double largest = 0;
        for (Object time : times) {
            largest = time instanceof Number number ? Math.max(largest, Math.abs(number.doubleValue())) : largest;
        }
        return hasFractions ? scale(largest) : 1;
    }

    /** Treats a time as seconds, or as the largest smaller unit in which it does not overflow. */
    static double scale(double time) {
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
