package dev.ariadne.scenarios.oracle;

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

    /** Returns the simulator's form of this violation, in which the node is part of the message. */
    public dev.ariadne.sim.check.Violation withoutNode() {
        return new dev.ariadne.sim.check.Violation(oracle, at, detail());
    }

    @Override
    public String toString() {
        return withoutNode().toString();
    }
}
