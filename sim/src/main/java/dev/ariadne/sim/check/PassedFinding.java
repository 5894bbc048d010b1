package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A finding that a run has continued past.
 *
 * @param warning its text if it is only a warning
 * @param knob its knob if it is a known finding, or a warning in a strict run that has another failure
 */
@Internal
public record PassedFinding(
        Violation violation,
        Throwable where,
        @Nullable String warning,
        @Nullable String knob) {}
