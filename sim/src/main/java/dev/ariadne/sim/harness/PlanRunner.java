package dev.ariadne.sim.harness;

import dev.ariadne.sim.Internal;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import org.jspecify.annotations.Nullable;

/**
 * Runs plans of one system under test. Each run has its own world, so several threads may call a runner at once.
 *
 * @param <R> the result of a run
 */
@Internal
@FunctionalInterface
public interface PlanRunner<R extends @Nullable Object> {
    /** Runs a plan from the beginning, and records its events in the given unused trace. */
    R run(Plan plan, Trace trace);
}
