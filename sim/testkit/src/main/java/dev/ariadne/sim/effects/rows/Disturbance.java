package dev.ariadne.sim.effects.rows;

/** The faults of a run so far, as far as they matter for its data. */
public enum Disturbance {
    /** No error handler needs to have run, so unusual data is wrong. */
    NONE,
    FAULTS,
    /** The faults may have moved a clock, so dates cannot be compared. */
    FAULTS_OF_CLOCKS
}
