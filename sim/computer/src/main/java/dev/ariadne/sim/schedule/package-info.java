/**
 * Decides at which code sites threads are delayed or woken spuriously, and counts how often each machine passes each site.
 *
 * <p>A run either takes these decisions from its seed and records them, or takes them from its plan. The recorded decisions reproduce the
 * run exactly, so a shrinker can remove them one by one.
 */
@Internal
@NullMarked
package dev.ariadne.sim.schedule;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
