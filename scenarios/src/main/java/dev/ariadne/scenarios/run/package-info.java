/** Runs plans of the scenarios and reports their results. Also keeps the former names of the public commands. */
@Internal
@NullMarked
package dev.ariadne.scenarios.run;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
