package dev.ariadne.sim.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Formats counts, times and durations in the same way in every locale. */
public final class Quantities {
    private Quantities() {}

    /** Formats a simulated time in milliseconds, without the unit. */
    public static String millis(long nanos) {
        return String.format(Locale.ROOT, "%,d.%03d", nanos / 1_000_000, nanos / 1_000 % 1_000);
    }

    /** Formats a simulated time, such as "3.865 s". */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%d.%03d s", nanos / 1_000_000_000, nanos / 1_000_000 % 1_000);
    }

    /** Formats a duration with three significant digits, such as "1.25 s" or "40 ms". */
    public static String duration(long nanos) {
        return Math.round(nanos / 1e6) >= 1_000 ? decimal(nanos / 1e9) + " s" : decimal(nanos / 1e6) + " ms";
    }

    /** Returns a number followed by a noun in the singular or the regular plural. */
    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    /** Formats a number with three significant digits, or as a whole number if it is at least 100. */
    public static String decimal(double value) {
        return value >= 100
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
