/** Installs the agent in the running JVM, passes classes to the rewriters, and caches their results. */
@Internal
@NullMarked
package dev.ariadne.sim.agent.install;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
