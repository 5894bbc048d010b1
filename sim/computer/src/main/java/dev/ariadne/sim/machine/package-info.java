/**
 * Machines, which run unmodified programs with threads, sockets and files.
 *
 * <p>Tests use {@link dev.ariadne.sim.machine.Machine}. Each incarnation of a machine is a {@link
 * dev.ariadne.sim.machine.MachineProcess}, which has its own threads and gets its classes from a {@link
 * dev.ariadne.sim.loading.ProgramSpace}.
 */
@NullMarked
package dev.ariadne.sim.machine;

import org.jspecify.annotations.NullMarked;
