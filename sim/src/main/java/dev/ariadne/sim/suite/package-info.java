/**
 * Runs a project's existing tests on machines when {@code -Dsim.all} is set. {@link dev.ariadne.sim.suite.SuiteEngine} takes the tests over from
 * their own engines, and an {@link dev.ariadne.sim.suite.Examination} runs them on machines. {@link dev.ariadne.sim.suite.Verdicts} classifies the
 * results, and consults a {@link dev.ariadne.sim.suite.PlainJvm} where the simulation has no verdict. Every search adds its findings to
 * the {@link dev.ariadne.sim.suite.TestOutcome} of a test, and {@link dev.ariadne.sim.suite.SuiteAcceptance} decides which of them fail the build.
 */
@Internal
@NullMarked
package dev.ariadne.sim.suite;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
