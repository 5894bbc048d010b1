package dev.ariadne.sim.check;

import java.util.Locale;

/**
 * A failed check.
 *
 * @param check the name of the check
 * @param at the simulated time in nanoseconds
 */
public record Violation(String check, long at, String detail) {
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s  at %,d.%03d ms  %s", check, at / 1_000_000, at / 1_000 % 1_000, detail);
    }
}
