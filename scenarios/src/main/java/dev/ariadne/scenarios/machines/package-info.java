/** The parts that all scenarios with real programs share: the phases of a run, the checked workload, and an HTTP client. */
@Internal
@NullMarked
package dev.ariadne.scenarios.machines;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
