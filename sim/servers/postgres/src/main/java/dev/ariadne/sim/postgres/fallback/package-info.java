/** Runs PostgreSQL outside its machine, in lockstep with the simulation, on computers that cannot run the simulated kernel. */
@Internal
@NullMarked
package dev.ariadne.sim.postgres.fallback;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
