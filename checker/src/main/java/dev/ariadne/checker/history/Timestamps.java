package dev.ariadne.checker.history;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** Parses timestamps: integers in any unit, fractional seconds or milliseconds, or a date and time. */
final class Timestamps {
    private static final double NANOS = 1e9;

    /** A time since 1970 is interpreted as seconds if it is below this value, and otherwise as milliseconds. */
    private static final double SECONDS_MAX = 9e9;

    private Timestamps() {}

    /** Returns a number that orders the timestamp within its file, or null if the value is not a timestamp. */
    static @Nullable Long of(@Nullable Object time) {
        if (time instanceof Long number) {
            return number;
        }
        if (time instanceof Double number) {
            return Math.round(number * (Math.abs(number) < SECONDS_MAX ? NANOS : NANOS / 1e3));
        }
        return time instanceof String text ? parsed(text.strip()) : null;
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
                            ? OffsetDateTime.parse(text).toInstant()
                            : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC));
        } catch (DateTimeException noDate) {
            return null;
        }
    }

    private static long nanos(Instant instant) {
        return instant.getEpochSecond() * 1_000_000_000L + instant.getNano();
    }
}
