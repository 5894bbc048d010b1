/**
 * Runs batches of seeds for both JUnit and the command line: chooses the runs, groups their failures, shrinks them and reports them. A
 * {@link dev.ariadne.sim.batch.Search} performs every batch. This package does not depend on a test framework.
 */
@Internal
@NullMarked
package dev.ariadne.sim.batch;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
