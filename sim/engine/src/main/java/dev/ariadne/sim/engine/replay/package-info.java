/** Replays seeds and saved plans, and verifies fixes. {@code TestParts} chooses between these runs and the search of a test. */
@Internal
@NullMarked
package dev.ariadne.sim.engine.replay;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
