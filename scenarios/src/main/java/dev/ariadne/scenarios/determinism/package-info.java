/** The command {@code prove}, which runs the same seeds in different environments and compares their traces. */
@Internal
@NullMarked
package dev.ariadne.scenarios.determinism;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
