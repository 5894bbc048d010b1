/**
 * The foundation of the simulator: virtual time, one event queue, keyed random streams and a trace.
 *
 * <p>One thread at a time runs a world. Neither this package nor code built on it uses the real clock, concurrency or a
 * shared random generator, so a seed gives the same run on every computer.
 */
@NullMarked
package dev.ariadne.sim.world;

import org.jspecify.annotations.NullMarked;
