/**
 * Chooses the runs of a guided search, and analyses failures by continuing them with other random choices. This package only plans runs;
 * the caller performs them.
 */
@Internal
@NullMarked
package dev.ariadne.sim.search;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
