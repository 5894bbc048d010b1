/**
 * Simulated processes, which boot, run an event loop and actors, crash and restart.
 *
 * <p>A program accesses the simulation only through its {@link dev.ariadne.sim.process.Host}. A {@link dev.ariadne.sim.process.SimProcess}
 * holds the state that survives a crash, and no event of a dead incarnation ever runs. The {@link dev.ariadne.sim.process.Supervisor} starts
 * processes and applies faults to them.
 */
@NullMarked
package dev.ariadne.sim.process;

import org.jspecify.annotations.NullMarked;
