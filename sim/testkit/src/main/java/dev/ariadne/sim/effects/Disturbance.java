package dev.ariadne.sim.effects;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The faults of a run so far, as far as they matter for its data. */
@Internal
public enum Disturbance {
    /** No error handler needs to have run, so unusual data is wrong. */
    NONE,
    FAULTS,
    /** The faults may have moved a clock, so dates cannot be compared. */
    FAULTS_OF_CLOCKS
}
