/** Downloads and loads third-party programs that run on simulated machines. */
@Internal
@NullMarked
package dev.ariadne.scenarios.guest;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
