/**
 * The processes, threads, signals and memory of Linux programs.
 *
 * <p>Each thread of a program is a {@code Task}, which runs on a simulated thread of its own, so a blocking call is ordinary blocking code.
 * Only memory, signal handlers and {@code execve} use the real kernel. {@code Kernel} holds the state of one boot.
 */
@Internal
@NullMarked
package dev.ariadne.sim.linux.process;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
