package dev.ariadne.scenarios.oracle;

import dev.ariadne.sim.harness.Sim;
import org.jspecify.annotations.Nullable;

/**
 * An invariant that an oracle found violated. Unlike the simulator's own violations, it names a node.
 *
 * @param oracle the name of the invariant
 * @param at the simulated time in nanoseconds
 * @param node the node on which the violation was detected, or zero if it concerns no single node
 */
public record Violation(String oracle, long at, int node, String what) {
    /** Returns the first violation that the simulator itself has recorded, or null if there is none. */
    public static @Nullable Violation firstOf(Sim sim) {
        dev.ariadne.sim.check.Violation first = sim.violation();
        return first == null ? null : new Violation(first.check(), first.at(), 0, first.detail());
    }

    /** Returns the message, preceded by the node if there is one. */
    public String detail() {
        return node == 0 ? what : "node " + node + "  " + what;
    }

    /** Returns the simulator's form of this violation, in which the node is part of the message. */
    public dev.ariadne.sim.check.Violation withoutNode() {
        return new dev.ariadne.sim.check.Violation(oracle, at, detail());
    }

    @Override
    public String toString() {
        return withoutNode().toString();
    }
}
