package dev.ariadne.scenarios.catalog;

import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Situation;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Generates plans from seeds, for a {@link Scenario} of our store or for another system. Each plan names its source.
 */
public interface PlanSource {
    /** Returns the name used on the command line and in plans. */
    String text();

    /** Returns the plan for a seed. */
    Plan plan(long seed);

    /**
     * Returns the plan, including all faults, for a run that {@linkplain RunSpec#continuing continues} an earlier run. By default, it keeps the
     * earlier run's faults and gets no new ones.
     */
    default Plan continuation(RunSpec spec) {
        return spec.given();
    }

    /** Returns the part of a plan whose faults the sweep may replace, or nothing if the scenario has no machines whose steps the sweep can see. */
    default Optional<FaultHistory.Window> window(Plan plan) {
        return Optional.empty();
    }

    /**
     * Returns the part of a seed's plan to which the sweep adds its faults.
     *
     * @param faultsEnd the offset in the window at which the sweep expects its last fault to end
     */
    default Plan forSweep(Plan plan, long faultsEnd) {
        return plan.withFaults(List.of());
    }

    /** Returns whether the plans inject faults. */
    default boolean hasFaults() {
        return true;
    }

    /** Returns the counters that the runs report. */
    default List<Count> counts() {
        return List.of(Count.values());
    }

    /** Returns the names of the situations that the runs should reach occasionally. */
    default List<String> situations() {
        return Arrays.stream(Situation.values()).map(Situation::text).toList();
    }
}
