/** Reads and checks the options of a test or command, and composes the command that replays a run. */
@Internal
@NullMarked
package dev.ariadne.sim.engine.settings;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
