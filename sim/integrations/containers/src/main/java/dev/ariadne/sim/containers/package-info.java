/** Starts the simulated server that replaces a container. This code runs on the simulator's side; {@link dev.ariadne.docker} runs on the machine. */
@Internal
@NullMarked
package dev.ariadne.sim.containers;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
