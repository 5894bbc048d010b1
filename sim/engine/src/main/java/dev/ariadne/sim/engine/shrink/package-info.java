/** Repeats a failing run with changes, to remove what the failure does not need and to test its possible causes. */
@Internal
@NullMarked
package dev.ariadne.sim.engine.shrink;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
