package dev.ariadne.sim.agent.probe;

/** The variables whose uses a program reports to {@link dev.ariadne.sim.hook.VariableHooks}. */
public sealed interface Watched {
    record Nothing() implements Watched {}

    /** The fields and local collections of the user's code. */
    record UserState() implements Watched {}

    /** The fields with one name, in the user's code and in libraries. */
    record Fields(String name) implements Watched {}
}
