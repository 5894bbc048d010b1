package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A finding of a run that is not the run's failure.
 *
 * @param isIndependent false if the run's failure may have caused it
 * @param warning its text, unless it is a known finding or a failure that a further one has replaced
 * @param knob its knob if it is a known finding or a further failure
 */
@Internal
public record PassedFinding(
        Kind kind,
        boolean isIndependent,
        Violation violation,
        Throwable where,
        @Nullable String warning,
        @Nullable String knob) {
    public enum Kind {
        QUESTION,
        WARNING,
        /** An earlier run has had this finding, or the team has accepted it, so the run has continued past it. */
        KNOWN,
        /** The finding would have failed the run, if the run had no other failure. */
        FURTHER_FAILURE
    }
}
