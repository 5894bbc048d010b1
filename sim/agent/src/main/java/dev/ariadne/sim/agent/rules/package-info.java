/** Declares which methods and fields of the JDK are intercepted, and by which hooks. */
@Internal
@NullMarked
package dev.ariadne.sim.agent.rules;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
