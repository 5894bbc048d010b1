/**
 * Finds out what a long loop of a program does, by comparing its state between iterations. The examination runs no code of the program, assigns no
 * identity hash, and takes no simulated time. The hooks must be disabled.
 *
 * <p>The <em>state</em> of a loop is the value of everything that a {@linkplain dev.ariadne.sim.agent.bytecode.LoopSlice slice} of its code can read.
 * {@link dev.ariadne.sim.loop.LoopInputs} finds those variables, and {@link dev.ariadne.sim.loop.LoopState} reads them. There are two questions:
 *
 * <ul>
 *   <li>A loop <em>makes progress</em> if the state of its condition keeps changing. Such a loop is not charged as a busy wait. A wrong answer only
 *       changes the simulated duration of an iteration.
 *   <li>A loop is <em>futile</em> if the state of its condition and of all its effects repeats. The loop then does the same until something else
 *       changes that state, so its thread may skip time. The answer is no if any input is unknown, such as a clock, a random number, a file, or a class
 *       that {@link dev.ariadne.sim.loop.KnownClasses} does not list. Such a loop runs all its iterations.
 * </ul>
 *
 * <p>Neither answer fails a run. A futile loop is a livelock only if the run reaches its limit of simulated time, so the analysis need not know which
 * threads, timers or machines could still end the loop.
 */
@Internal
@NullMarked
package dev.ariadne.sim.loop;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
