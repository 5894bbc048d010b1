package dev.ariadne.sim.harness;

/** Unwinds a simulation after a violation. It is an {@code Error}, so that the code under test does not catch it. */
final class Stopped extends Error {
    private static final long serialVersionUID = 1;

    Stopped(String why) {
        super(why, null, true, false);
    }
}
