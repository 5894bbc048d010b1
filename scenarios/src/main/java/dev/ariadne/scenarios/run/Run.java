package dev.ariadne.scenarios.run;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;

/** Runs a plan on the system that its scenario tests. */
public final class Run {
    private Run() {}

    /**
     * Runs a plan to its end or to its first violation.
     *
     * @param trace computes the hash, and also produces text if it has a sink
     * @throws IllegalArgumentException with the reason, if the plan is invalid for its system
     */
    public static RunReport of(Plan plan, Trace trace) {
        return TestedSystem.of(plan.scenario()).run(plan, trace, Long.MAX_VALUE).report();
    }
}
