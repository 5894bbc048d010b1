/**
 * The test API. A {@link dev.ariadne.sim.harness.Sim} is the run of one seed, and a {@link dev.ariadne.sim.harness.Batch} runs many seeds in
 * parallel.
 *
 * <p>Only {@code Batch} uses real threads and the real clock. They do not affect results, except that they determine when a hanging run is abandoned.
 */
@NullMarked
package dev.ariadne.sim.harness;

import org.jspecify.annotations.NullMarked;
