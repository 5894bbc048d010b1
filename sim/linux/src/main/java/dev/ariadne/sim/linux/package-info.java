/**
 * Runs unmodified Linux programs on simulated machines. Start with {@link dev.ariadne.sim.linux.Linux}.
 *
 * <p>A tracer stops each thread at its system calls, and Java code implements those calls. The tracer also replaces the clock functions of the vDSO,
 * emulates the cycle counter, and turns off address space randomization. It stops a loop that waits for another thread at a fixed point of its cycle,
 * so real time does not affect the run. A waiting loop that keeps changing memory and unlocks no mutex ends the run.
 *
 * <p>A run does not report these differences from Linux:
 *
 * <ul>
 *   <li>{@code fallocate} reserves no space, reading does not change a file's access time, and {@code /dev/shm} never fills up. {@code O_DIRECT}
 *       requires aligned transfers, but they pass through the simulated page cache.
 *   <li>{@code close} does not wait for a positive {@code SO_LINGER}. {@code TCP_INFO} reports only the state of the connection, and {@code /proc}
 *       reports fixed memory sizes.
 *   <li>{@code /proc/net} omits closed sockets, and {@code ss} shows no backlog. {@code SO_TIMESTAMP} reports when a packet is read.
 *   <li>A wait until an absolute time does not follow a later jump of the wall clock.
 *   <li>A system call can write its result into read-only memory, where Linux fails with {@code EFAULT}.
 *   <li>The first program's parent has the ID 1, but does not exist.
 *   <li>The seed chooses the real core of a program, even under {@code taskset}, because the program can read the number of that core.
 * </ul>
 */
@NullMarked
package dev.ariadne.sim.linux;

import org.jspecify.annotations.NullMarked;
