/** The clocks, timers and wait queues of one boot. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.time;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
