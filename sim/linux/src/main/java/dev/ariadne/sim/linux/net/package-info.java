/** The sockets of each family, and their options. TCP and UDP use the simulated network of the machine. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.net;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
