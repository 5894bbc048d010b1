package dev.ariadne.sim.check;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.schedule.StallEffects;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Decides whether the failure of a test in which a thread has stalled is a finding. */
@Internal
public final class Stalls {
    private Stalls() {}

    /**
     * A stall is a fault, so a call may fail with any exception that is not a programming error. Libraries have no common type for their timeouts.
     *
     * @param end the observation that has ended the run
     */
    public static boolean excuse(StallEffects stalls, Observation end) {
        // An assertion such as assertDoesNotThrow may have wrapped the exception.
        Throwable root = Iterables.getLast(ProgrammingErrors.chain(end.where()));
        return stalls.breakTest()
                || (root instanceof Exception && ProgrammingErrors.find(root).isEmpty());
    }
}
