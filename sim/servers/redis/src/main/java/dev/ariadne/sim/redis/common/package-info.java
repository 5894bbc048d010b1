/** The protocol, settings and analyses of Redis, which the server on the simulated kernel shares with the fallback. */
@Internal
@NullMarked
package dev.ariadne.sim.redis.common;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
