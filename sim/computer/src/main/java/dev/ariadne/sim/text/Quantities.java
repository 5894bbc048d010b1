package dev.ariadne.sim.text;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats counts, times and durations in the same way in every locale. */
public final class Quantities {
    private Quantities() {}

    /** Formats a simulated time in milliseconds, without the unit. */
    public static String millis(long nanos) {
        return grouped(nanos / 1_000_000) + "." + thousandths(nanos / 1_000);
    }

    /** Formats a simulated time, such as "3.865 s". */
    public static String seconds(long nanos) {
        return nanos / 1_000_000_000 + "." + thousandths(nanos / 1_000_000) + " s";
    }

    /** Formats a duration with three significant digits, such as "1.25 s" or "40 ms". */
    public static String duration(long nanos) {
        return Math.round(nanos / 1e6) >= 1_000 ? decimal(nanos / 1e9) + " s" : decimal(nanos / 1e6) + " ms";
    }

    /** Returns a number followed by a noun in the singular or the regular plural. */
    public static String count(long count, String noun) {
        return grouped(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Separates the thousands with commas. {@link String#format} would load the JDK's locale data, which takes longer than a short test. */
    private static String grouped(long number) {
        StringBuilder text = new StringBuilder().append(number);
        for (int at = text.length() - 3; at > (number < 0 ? 1 : 0); at -= 3) {
            text.insert(at, ',');
        }
        return text.toString();
    }

    private static String thousandths(long number) {
        return Long.toString(1_000 + Math.abs(number % 1_000)).substring(1);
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
