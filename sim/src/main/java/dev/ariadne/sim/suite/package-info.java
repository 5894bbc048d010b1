/**
 * Runs a project's existing tests on machines when {@code -Dsim.all} is set. {@code SuiteEngine} takes the tests over from their own engines.
 * {@code SuiteRun} passes them to the loop of their mode and to the verdicts, and reports their outcomes to the JUnit Platform.
 */
@Internal
@NullMarked
package dev.ariadne.sim.suite;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
