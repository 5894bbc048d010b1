package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.harness.Simulation;
import java.util.Optional;

/** A test method that a test framework offers for many runs. A run is isolated if it has its own copy of the test's classes. */
public interface SeededTest extends Simulation {
    default boolean isIsolated() {
        return false;
    }

    /** Returns whether a run that was not isolated has added a machine, so that the runs so far must be discarded. */
    default boolean needsIsolation() {
        return false;
    }

    /** Isolates all later runs. */
    default void isolate() {}

    /** Throws the error in the test's declaration, if a run has found one. */
    default void throwIfRejected() {}

    default Optional<Class<?>> testClass() {
        return Optional.empty();
    }
}
