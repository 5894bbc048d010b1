/**
 * Joins the simulator and the checker, which do not depend on each other.
 *
 * <p>A client waits for a response, pauses, and starts its next operation. The plan records the absolute time of that start. Removing an operation
 * from a plan therefore leaves the others where they were, relative to the faults. In a run without machines, they also keep their latencies; see
 * {@code World.keyLatenciesByTime}.
 *
 * <p>In a dense run, the clients on machines run in {@link dev.ariadne.sim.histories.Rounds} instead. A failed operation is indeterminate there too, so
 * the pace of the rounds cannot fail a run. If a failure needs a hold, the engine's {@code OperationShrinker} moves that hold as it removes operations.
 */
@NullMarked
package dev.ariadne.sim.histories;

import org.jspecify.annotations.NullMarked;
