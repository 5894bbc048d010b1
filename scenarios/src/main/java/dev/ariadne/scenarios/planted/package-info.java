/** The command {@code bugs}, which plants known bugs in a copy of the sources and checks that the oracles find them. */
@Internal
@NullMarked
package dev.ariadne.scenarios.planted;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
