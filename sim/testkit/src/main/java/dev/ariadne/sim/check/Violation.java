package dev.ariadne.sim.check;

import dev.ariadne.sim.text.Quantities;

/**
 * A failed check.
 *
 * @param check the name of the check
 * @param at the simulated time in nanoseconds
 */
public record Violation(String check, long at, String detail) {
    @Override
    public String toString() {
        return check + "  at " + Quantities.millis(at) + " ms  " + detail;
    }
}
