/** Applies the debugging options to the replay of a test. */
@Internal
@NullMarked
package dev.ariadne.sim.debug.replay;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
