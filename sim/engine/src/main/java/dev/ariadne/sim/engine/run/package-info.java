/**
 * Performs runs and records their results. A {@link dev.ariadne.sim.engine.run.Strategy} chooses the runs, and a {@link dev.ariadne.sim.engine.run.Runner} performs
 * each.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.run;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
