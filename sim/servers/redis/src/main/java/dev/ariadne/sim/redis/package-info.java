/** Runs a real Redis or Valkey server in a simulation. Start with {@link dev.ariadne.sim.redis.Redis}. */
@NullMarked
package dev.ariadne.sim.redis;

import org.jspecify.annotations.NullMarked;
