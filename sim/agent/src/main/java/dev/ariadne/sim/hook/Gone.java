package dev.ariadne.sim.hook;

/**
 * Unwinds a thread whose process has ended. Hooks throw it and the program's handlers rethrow it, so a killed program has no further effects.
 */
public final class Gone extends Error {
    private static final long serialVersionUID = 1;

    public Gone() {
        super("the machine is gone", null, false, false);
    }
}
