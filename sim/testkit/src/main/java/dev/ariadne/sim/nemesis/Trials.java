package dev.ariadne.sim.nemesis;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Runs plans to find out whether they still show the failure that is being shrunk. */
@Internal
@FunctionalInterface
public interface Trials {
    /**
     * Returns whether a plan fails.
     *
     * @param next the candidates for the next call, the most likely first, so that their runs can begin early
     */
    boolean fails(Plan plan, List<Plan> next);
}
