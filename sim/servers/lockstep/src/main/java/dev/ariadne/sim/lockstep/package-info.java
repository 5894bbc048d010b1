/**
 * Runs a real server process in lockstep with a simulation. A {@link dev.ariadne.sim.lockstep.Bridge} is a machine that relays its simulated
 * connections to a {@link dev.ariadne.sim.lockstep.RealServer}, and no simulated time passes while that server works. The server's processes
 * and files belong to a {@link dev.ariadne.sim.lockstep.ServerFolder}, and never outlive the JVM.
 */
@Internal
@NullMarked
package dev.ariadne.sim.lockstep;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
