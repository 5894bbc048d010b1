/** Classifies the results of existing tests, explains their failures, and consults a plain JVM where the simulation has no verdict. */
@Internal
@NullMarked
package dev.ariadne.sim.suite.verdict;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
