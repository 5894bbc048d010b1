/**
 * Machines, which run unmodified programs with threads, sockets and files.
 *
 * <p>A {@link dev.ariadne.sim.machine.Machine} is what a test sees. Each of its incarnations is a {@link
 * dev.ariadne.sim.machine.MachineProcess}, which has threads of its own and classes from a {@link dev.ariadne.sim.machine.ProgramSpace}.
 */
@NullMarked
package dev.ariadne.sim.machine;

import org.jspecify.annotations.NullMarked;
