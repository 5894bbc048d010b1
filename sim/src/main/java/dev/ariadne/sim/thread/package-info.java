/**
 * Schedules the threads of unmodified programs. They are real JVM threads, but only one runs at a time. A thread yields
 * when it blocks or is preempted, and the seed determines which thread runs next.
 *
 * <p>A yielding thread runs the world's events itself, because a switch between real threads costs more than most of
 * the work between switches; see {@link dev.ariadne.sim.thread.Relay}.
 *
 * <p>{@link dev.ariadne.sim.thread.SimThread} implements the hooks that instrumented code calls. {@link
 * dev.ariadne.sim.thread.Threads} holds the threads of one incarnation of a process, whose host gives them processor
 * time.
 */
@Internal
@NullMarked
package dev.ariadne.sim.thread;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
