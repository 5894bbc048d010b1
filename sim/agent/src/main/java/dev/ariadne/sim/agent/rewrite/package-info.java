/** Rewrites one class of the JDK or of a program, so that it calls the hooks. */
@Internal
@NullMarked
package dev.ariadne.sim.agent.rewrite;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
