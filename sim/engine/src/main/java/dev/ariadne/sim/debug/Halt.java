package dev.ariadne.sim.debug;

/** The exception at which a debugger stops a replay. It is caught immediately. */
public final class Halt extends RuntimeException {
    private static final long serialVersionUID = 1;

    Halt(String where) {
        super(where, null, false, false);
    }
}
