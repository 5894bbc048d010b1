/** The simulated heap of a process, with its references, cleaners and finalizers. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.memory;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
