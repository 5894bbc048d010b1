/** Writes the report of a failure and the coverage of a passing test, as text and as pages. */
@Internal
@NullMarked
package dev.ariadne.sim.engine.report;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
