/**
 * Executes tests with a JUnit launcher of its own, and records their results. Annotated tests and {@code -Dsim.all} both use this package to execute
 * a test inside a run.
 */
@Internal
@NullMarked
package dev.ariadne.sim.junit.launch;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
