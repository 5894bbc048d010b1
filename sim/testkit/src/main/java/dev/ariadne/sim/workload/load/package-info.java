/** The threads that repeat a workload's operation, and their pace. This package knows neither HTTP nor any check; a check listens as a {@code LoadCheck}. */
@Internal
@NullMarked
package dev.ariadne.sim.workload.load;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
