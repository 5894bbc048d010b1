/**
 * Observes an existing test under one injected fault, and decides whether the run suggests a bug in the main code. The package {@code mode}
 * performs the runs.
 */
@Internal
@NullMarked
package dev.ariadne.sim.suite.advice;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
