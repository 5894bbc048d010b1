package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A failure that has occurred in a run. The run does not know whether it fails the test.
 *
 * @param check the generic check that has raised it, or null
 * @param isFatal whether the run cannot continue past it
 * @param followsStall whether the schedule had stalled a thread by then
 */
@Internal
public record Observation(
        Violation violation, Throwable where, @Nullable GenericCheck check, boolean isFatal, boolean followsStall) {
    /** Returns whether an operation has failed an assertion, and may have left its resources behind. */
    public boolean abandonsOperation() {
        return check == GenericCheck.SWALLOWED_ASSERTION
                || (!isFatal && where instanceof AssertionError && !(where instanceof Alarm));
    }
}
