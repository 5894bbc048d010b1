/**
 * Fault injection. A test requests faults with {@link dev.ariadne.sim.nemesis.Faults}. A {@link
 * dev.ariadne.sim.nemesis.Plan} lists the faults of one run, and can be saved, edited, shrunk and replayed. The {@link
 * dev.ariadne.sim.nemesis.Nemesis} injects them, and records whether each had an effect.
 *
 * <p>Each fault belongs to a {@code FaultFamily}, which generates it, places it in the sweep and describes it.
 *
 * <p>Each fault includes its own end, such as the restart after a crash, so shrinking can remove faults one at a time.
 */
@NullMarked
package dev.ariadne.sim.nemesis;

import org.jspecify.annotations.NullMarked;
