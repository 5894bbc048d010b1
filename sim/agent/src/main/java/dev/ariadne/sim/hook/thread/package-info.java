/** Hooks for threads, monitors, locks, clocks and the points at which threads switch. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.thread;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
