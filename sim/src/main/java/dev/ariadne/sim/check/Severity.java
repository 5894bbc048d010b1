package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The effect of a finding on its test. The constants are declared in order, the most serious first. */
@Internal
public enum Severity {
    FAILURE,
    WARNING,

    /** Only the team can say whether the finding is a bug. It does not even fail a strict test. */
    QUESTION,

    /** The team knows the finding, so it neither fails the test nor warns. */
    ACCEPTED
}
