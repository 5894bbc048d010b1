/** The searches and the replays of {@code -Dsim.all}. Each mode has a {@code ModeLoop}. */
@Internal
@NullMarked
package dev.ariadne.sim.suite.mode;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
