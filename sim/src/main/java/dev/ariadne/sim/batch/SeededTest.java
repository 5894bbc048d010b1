package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.Simulation;

/** A test method that a test framework offers for many runs. A run is isolated if it has its own copy of the test's classes. */
public interface SeededTest extends Simulation {
    boolean isIsolated();

    /** Returns whether a run that was not isolated has added a machine, so that the runs so far must be discarded. */
    boolean needsIsolation();

    /** Isolates all later runs. */
    void isolate();

    /** Throws the error in the test's declaration, if a run has found one. */
    void throwIfRejected();

    /** Returns the exception with which the test framework skips a test. */
    RuntimeException skipped(String reason);
}
