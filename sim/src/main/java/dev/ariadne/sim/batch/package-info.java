/**
 * Runs batches of seeds for both JUnit and the command line, groups their failures and has each explained. {@link dev.ariadne.sim.batch.SeedBatch} is
 * the entry point. This package does not depend on a test framework.
 */
@Internal
@NullMarked
package dev.ariadne.sim.batch;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
