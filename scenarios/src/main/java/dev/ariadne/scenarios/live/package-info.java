/**
 * Runs the store as real local processes, which are killed, paused, partitioned, replaced and restarted while clients
 * record their history. {@link dev.ariadne.scenarios.live.Demo} is interactive, and {@link
 * dev.ariadne.scenarios.live.Torture} generates faults from a seed.
 *
 * <p>Faults are recorded as {@link dev.ariadne.sim.nemesis.Fault} values, so the simulator can replay them. The replay
 * is not exact: TCP delays data that the simulated network would lose, and the operating system schedules the real
 * threads. Only the simulator can cause power failures.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.live;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
