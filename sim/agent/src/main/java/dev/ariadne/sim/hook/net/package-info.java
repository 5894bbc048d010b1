/** Hooks for sockets, selectors, host names and network interfaces. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.net;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
