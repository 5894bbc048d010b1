/** Searches one test, for both JUnit and the command line, and saves the results. {@code SeedBatch} is the entry point. */
@Internal
@NullMarked
package dev.ariadne.sim.engine.batch;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
