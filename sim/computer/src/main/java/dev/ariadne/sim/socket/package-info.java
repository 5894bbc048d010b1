/**
 * Implements the system calls of the JDK's sockets, channels and selectors on the connections and ports of {@link
 * dev.ariadne.sim.stack}, for unmodified programs. {@link dev.ariadne.sim.socket.Sockets} holds the descriptors of one
 * process.
 *
 * <p>The socket options follow Linux. {@code SO_SNDBUF} and {@code SO_RCVBUF} are capped at 212,992 and then doubled, and a backlog queues
 * one connection more than requested, up to 4,097. {@code IP_TOS} and {@code IP_DONTFRAGMENT} are stored without effect. The file of a Unix
 * domain socket stays on the disk after a close or a crash, and must be deleted before the next bind.
 *
 * <p>Each receiver of a multicast gets its own copy over its own link, so faults apply to each receiver separately. A loop that polls with
 * non-blocking calls is paused regularly, so that other threads run and time passes.
 */
@Internal
@NullMarked
package dev.ariadne.sim.socket;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
