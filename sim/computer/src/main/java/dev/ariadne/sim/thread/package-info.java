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
 *
 * <p>A preemption takes no simulated time, so only a hold lets a response or a timer overtake a thread. A virtual thread is created as on a
 * JVM without continuations, which makes it an ordinary simulated thread.
 *
 * <p>A {@link dev.ariadne.sim.thread.WaitCycle} that cannot end is a deadlock. A process is also deadlocked if all its threads wait for something that only
 * another of its threads could do. A thread that never reaches a hook cannot be stopped from inside the simulation, so the batch watches
 * the real clock and reports a hang.
 */
@Internal
@NullMarked
package dev.ariadne.sim.thread;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
