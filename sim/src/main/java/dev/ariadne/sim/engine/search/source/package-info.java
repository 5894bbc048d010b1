/** The sources of a search's runs, and the {@link dev.ariadne.sim.engine.search.source.Scheduler} that shares the budget among them. */
@Internal
@NullMarked
package dev.ariadne.sim.engine.search.source;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
