/** Describes one run as sentences and as an HTML page. The package {@code report} builds on it, and the first releases offered some of its types. */
@Internal
@NullMarked
package dev.ariadne.sim.story;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
