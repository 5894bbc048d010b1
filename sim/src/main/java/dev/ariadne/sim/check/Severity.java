package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The effect of a finding on its test. The constants are declared in order, the most serious first. */
@Internal
public enum Severity {
    FAILURE,
    WARNING,

    /** The team knows the finding, so it neither fails the test nor warns. */
    ACCEPTED;

    /**
     * Decides the severity of an alarm in its run, and of a finding in its test.
     *
     * @param isCertain false if a correct program can cause the finding too
     */
    public static Severity of(boolean isCertain, boolean isStrict, boolean isAccepted) {
        if (isAccepted) {
            return ACCEPTED;
        }
        return isCertain || isStrict ? FAILURE : WARNING;
    }
}
