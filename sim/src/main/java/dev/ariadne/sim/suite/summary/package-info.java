/**
 * Collects the results of {@code -Dsim.all} from all test JVMs of a build, and writes the summary. The Maven plugin
 * and the Gradle script also use this package, so it does not depend on JUnit.
 */
@Internal
@NullMarked
package dev.ariadne.sim.suite.summary;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
