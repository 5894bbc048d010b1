/** The named scenarios, each of which turns a seed into a plan of settings, faults and operations. */
@Internal
@NullMarked
package dev.ariadne.scenarios.catalog;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
