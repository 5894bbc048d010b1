/** Hooks that give a machine on macOS or Windows the behaviour of Linux. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.host;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
