package dev.ariadne.scenarios.oracle;

import java.util.Locale;

/**
 * A violated invariant.
 *
 * @param oracle the name of the invariant
 * @param at the simulated time in nanoseconds
 * @param node the node on which the violation was detected, or zero if it concerns no single node
 */
public record Violation(String oracle, long at, int node, String what) {
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "%s  at %,d.%03d ms%s  %s", oracle, at / 1_000_000, at / 1_000 % 1_000, where(), what);
    }

    private String where() {
        return node == 0 ? "" : "  node " + node;
    }
}
