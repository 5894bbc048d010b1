/**
 * Instruments the JDK and the classes of programs, so that they call {@link dev.ariadne.sim.hook} for threads, time and I/O. {@link
 * dev.ariadne.sim.agent.Agent} installs itself in the running JVM, and {@link dev.ariadne.sim.agent.ProgramClasses} rewrites the classes that a
 * machine loads.
 */
@Internal
@NullMarked
package dev.ariadne.sim.agent;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
