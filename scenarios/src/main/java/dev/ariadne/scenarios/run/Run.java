package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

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
        return TestedSystem.of(plan.scenario()).run(plan, trace);
    }

    /**
     * Returns the violation that a plan causes up to a simulated time, or null if the plan passes or is invalid.
     *
     * @param isOver polled during runs that take seconds; abandons the run when it returns true
     */
    public static @Nullable Violation violation(Plan plan, long until, BooleanSupplier isOver) {
        try {
            return TestedSystem.of(plan.scenario()).firstViolation(plan, until, isOver);
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }
}
