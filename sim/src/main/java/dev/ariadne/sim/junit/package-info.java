/**
 * Runs simulations as JUnit tests. Put {@link dev.ariadne.sim.junit.SimTest} on a method that takes a {@link dev.ariadne.sim.harness.Sim}.
 *
 * <p>Only this package and {@code suite} need JUnit, which is an optional dependency.
 *
 * <p>The build's own JUnit execution only selects a test and reports its result. {@link dev.ariadne.sim.junit.AnnotationFilter} puts proxies into
 * Jupiter's tree for that purpose. Each run then executes the test with a launcher from the package {@code launch}, as {@code -Dsim.all} does.
 *
 * <p>The class of a test without machines is reloaded for each run only if it has a static {@code @RegisterExtension}, or combines a static
 * {@code @TempDir} or {@code @AutoClose} field with extensions or parameters.
 */
@NullMarked
package dev.ariadne.sim.junit;

import org.jspecify.annotations.NullMarked;
