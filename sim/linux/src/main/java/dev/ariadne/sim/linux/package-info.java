/** Runs unmodified Linux programs on simulated machines. Start with {@link dev.ariadne.sim.linux.Linux}. */
@NullMarked
package dev.ariadne.sim.linux;

import org.jspecify.annotations.NullMarked;
