/** Compiles native code on the real computer, and limits the waits for real processes. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.host;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
