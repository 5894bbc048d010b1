/** Adds the probes of a debugged replay, and recognizes the calls that a debugger makes. */
@Internal
@NullMarked
package dev.ariadne.sim.agent.probe;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
