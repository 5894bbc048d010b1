/**
 * Runs existing tests on machines. An {@code Examination} collects the evidence on each test. Every search adds its findings to the
 * {@code TestOutcome} of a test, and {@code SuiteAcceptance} decides which of them fail the build.
 */
@Internal
@NullMarked
package dev.ariadne.sim.suite.run;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
