/**
 * Implements the system calls of the JDK's sockets, channels and selectors on the connections and ports of {@link
 * dev.ariadne.sim.stack}, for unmodified programs. {@link dev.ariadne.sim.socket.Sockets} holds the descriptors of one
 * process.
 */
@Internal
@NullMarked
package dev.ariadne.sim.socket;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
