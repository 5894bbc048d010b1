package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Says how the plans of a {@link Runner} are saved, replayed and shrunk. This class describes the plans of a test. A test generates any part that its plan
 * lacks, so shrinking can remove only faults and the operations of a history.
 */
public class Plans {
    /** Returns the plan that a file gets for a run. */
    public Plan toSave(RunResult run) {
        return SavedPlans.of(run);
    }

    /** Returns whether a run supports an option that changes its plan or its schedule. */
    public boolean support(SimOption option) {
        return true;
    }

    /** Returns whether a diagnosis may run plans with lines that the failed run did not have, such as moved faults and thread switches. */
    public boolean allowExperiments() {
        return true;
    }

    /**
     * Shrinks the plan of a failed run, and returns the result.
     *
     * @param early the plan without the lines that follow the failure
     */
    public Plan shrink(Plan whole, Plan early, Reduction reduction) {
        boolean hasHistory = whole.listsOperations();
        Plan lines = new Plan(
                whole.scenario(),
                whole.seed(),
                new TreeMap<>(),
                early.faults(),
                hasHistory ? early.operations() : List.of());
        return reduction.minimize(
                lines,
                part -> whole.withFaults(part.faults())
                        .withOperations(hasHistory ? part.operations() : whole.operations()),
                1);
    }

    /** Runs smaller plans, and remembers the smallest one that still shows the failure. */
    public interface Reduction {
        boolean fails(Plan plan);

        /**
         * Removes lines from a part of a plan, and returns the complete result.
         *
         * @param complete adds the parts of the plan that must not be removed
         */
        Plan minimize(Plan start, UnaryOperator<Plan> complete, int threadsMax);
    }
}
