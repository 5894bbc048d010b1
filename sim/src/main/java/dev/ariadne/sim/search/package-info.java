/**
 * Describes runs that continue an earlier run with other random choices, and the analyses of a failure that use them. This package only
 * plans runs; the package {@code batch} performs them.
 */
@Internal
@NullMarked
package dev.ariadne.sim.search;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
