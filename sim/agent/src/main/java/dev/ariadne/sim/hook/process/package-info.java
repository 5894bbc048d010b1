/** Hooks that give each simulated process its own static state, random numbers, signals, native libraries and security settings. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.process;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
