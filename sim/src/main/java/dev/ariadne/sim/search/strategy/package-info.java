/** The strategies that choose runs from earlier results: the sweep, the guided search and the crash test. */
@Internal
@NullMarked
package dev.ariadne.sim.search.strategy;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
