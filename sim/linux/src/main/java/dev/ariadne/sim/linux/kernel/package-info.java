/**
 * Implements Linux's system calls on a simulated machine. Each thread of a program is a {@code Task}, which runs on a simulated thread of its
 * own, so a blocking call is ordinary blocking code. Only memory, signal handlers and {@code execve} use the real kernel. Descriptors, process
 * IDs, signals and timers exist only in this package, and files and TCP sockets are those of the machine.
 *
 * <p>{@link dev.ariadne.sim.linux.kernel.Kernel} holds the state of one boot. {@code SyscallTable} lists the classes whose names end in
 * {@code Calls}, which decode the arguments.
 */
@Internal
@NullMarked
package dev.ariadne.sim.linux.kernel;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
