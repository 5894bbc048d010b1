/** The registry of the options whose names begin with {@code sim.}, from which {@code docs/options.md} is generated. */
@Internal
@NullMarked
package dev.ariadne.sim.option;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
