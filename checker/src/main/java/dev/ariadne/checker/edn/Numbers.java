package dev.ariadne.checker.edn;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses EDN and JSON numbers. */
final class Numbers {
    private static final Pattern INTEGER = Pattern.compile("([+-]?(?:0|[1-9][0-9]*))N?");
    private static final Pattern HEXADECIMAL = Pattern.compile("([+-]?)0[xX]([0-9a-fA-F]+)N?");
    private static final Pattern RATIO = Pattern.compile("([+-]?(?:0|[1-9][0-9]*))/([1-9][0-9]*)");
    private static final Pattern DECIMAL =
            Pattern.compile("([+-]?(?:0|[1-9][0-9]*)(?:\\.[0-9]*)?(?:[eE][+-]?[0-9]+)?)(M?)");
    private static final Pattern JSON = Pattern.compile("-?(?:0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    private Numbers() {}

    /** Parses an EDN number, or returns null. EDN does not allow octal numbers such as {@code 007}. */
    static @Nullable Object edn(String word) {
        Matcher integer = INTEGER.matcher(word);
        if (integer.matches()) {
            return whole(new BigInteger(integer.group(1)));
        }
        Matcher decimal = DECIMAL.matcher(word);
        if (decimal.matches()) {
            return decimal.group(2).isEmpty() ? fraction(word) : decimal(decimal.group(1));
        }
        Matcher hexadecimal = HEXADECIMAL.matcher(word);
        if (hexadecimal.matches()) {
            return whole(new BigInteger(hexadecimal.group(1) + hexadecimal.group(2), 16));
        }
        Matcher ratio = RATIO.matcher(word);
        return ratio.matches() ? ratio(new BigInteger(ratio.group(1)), new BigInteger(ratio.group(2))) : null;
    }

    /** Parses a JSON number, or returns null. */
    static @Nullable Object json(String word) {
        Matcher number = JSON.matcher(word);
        if (!number.matches()) {
            return null;
        }
        boolean integer = number.group(1) == null && number.group(2) == null;
        return integer ? whole(new BigInteger(word)) : fraction(word);
    }

    private static Object whole(BigInteger value) {
        return value.bitLength() < Long.SIZE ? (Object) value.longValue() : value;
    }

    /**
     * Returns a {@code Double} if it prints as the same number, and otherwise a {@code BigDecimal}. Two different numbers
     * therefore never become equal. Returns null if the exponent is too large.
     */
    private static @Nullable Object fraction(String word) {
        BigDecimal exact = decimal(word);
        if (exact == null) {
            return null;
        }
        double rounded = Double.parseDouble(word);
        if (Double.isFinite(rounded) && BigDecimal.valueOf(rounded).compareTo(exact) == 0) {
            return rounded;
        }
        try {
            return exact.stripTrailingZeros();
        } catch (ArithmeticException tooLarge) {
            return null;
        }
    }

    /** Returns null if the exponent is too large for a {@code BigDecimal}. */
    private static @Nullable BigDecimal decimal(String digits) {
        try {
            return new BigDecimal(digits);
        } catch (NumberFormatException tooLong) {
            return null;
        }
    }

    private static Object ratio(BigInteger numerator, BigInteger denominator) {
        BigInteger divisor = numerator.gcd(denominator);
        BigInteger lowest = denominator.divide(divisor);
        return lowest.equals(BigInteger.ONE)
                ? whole(numerator.divide(divisor))
                : new Ratio(numerator.divide(divisor), lowest);
    }
}
