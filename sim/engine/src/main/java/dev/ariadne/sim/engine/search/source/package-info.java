/**
 * The sources of a search's runs. The {@link dev.ariadne.sim.engine.search.source.Scheduler} shares the budget among them, and the {@link
 * dev.ariadne.sim.engine.search.source.RunModifier} then completes each chosen run.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.search.source;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
