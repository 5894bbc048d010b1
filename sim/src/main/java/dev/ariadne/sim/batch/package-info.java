/**
 * Runs batches of seeds for both JUnit and the command line: chooses the runs, groups their failures, shrinks them and reports them. A
 * {@link dev.ariadne.sim.batch.SeedBatch} is the entry point, and a {@link dev.ariadne.sim.batch.Runner} performs its runs.
 * This package does not depend on a test framework.
 */
@Internal
@NullMarked
package dev.ariadne.sim.batch;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
