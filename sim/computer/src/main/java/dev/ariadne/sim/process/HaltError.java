package dev.ariadne.sim.process;

/**
 * Unwinds the stack of a halted process. It is an {@link Error} so that the code under test does not handle it as one of its own exceptions.
 */
final class HaltError extends Error {
    private static final long serialVersionUID = 1;

    HaltError(String reason) {
        super(reason, null, false, false);
    }
}
