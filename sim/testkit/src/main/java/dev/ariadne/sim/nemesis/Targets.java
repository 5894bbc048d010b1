package dev.ariadne.sim.nemesis;

import java.util.OptionalInt;

/** Resolves a role that a plan names, such as "leader", to the node that has it now. */
@FunctionalInterface
public interface Targets {
    /** Returns the node that has the role, if any. */
    OptionalInt node(String word);
}
