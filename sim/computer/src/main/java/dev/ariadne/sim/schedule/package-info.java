/**
 * Decides at which code sites threads are delayed or woken spuriously, and counts how often each machine passes each site.
 *
 * <p>A run either takes these decisions from its seed and records them, or takes them from its plan. The recorded decisions reproduce the
 * run exactly, so a shrinker can remove them one by one.
 *
 * <p>Each {@link dev.ariadne.sim.schedule.Strategy} generates one kind of decision from the seed. A planned run can instead list its {@link
 * dev.ariadne.sim.schedule.Alternatives}, from which the engine enumerates the schedules of a small test.
 */
@Internal
@NullMarked
package dev.ariadne.sim.schedule;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
