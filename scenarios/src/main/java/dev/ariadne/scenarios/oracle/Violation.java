package dev.ariadne.scenarios.oracle;

import dev.ariadne.sim.batch.FailureKind;

/**
 * An invariant that an oracle found violated. Unlike the simulator's own violations, it names a node.
 *
 * @param oracle the name of the invariant
 * @param at the simulated time in nanoseconds
 * @param node the node on which the violation was detected, or zero if it concerns no single node
 */
public record Violation(String oracle, long at, int node, String what) {
    /** Returns the message, preceded by the node if there is one. */
    public String detail() {
        return node == 0 ? what : "node " + node + "  " + what;
    }

    public FailureKind kind() {
        return FailureKind.ofMessage(oracle, what);
    }

    @Override
    public String toString() {
        return new dev.ariadne.sim.check.Violation(oracle, at, detail()).toString();
    }
}
