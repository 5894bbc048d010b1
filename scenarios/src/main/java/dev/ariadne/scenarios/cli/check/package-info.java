/** The commands for recorded histories: {@code check} and {@code convert}. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cli.check;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
