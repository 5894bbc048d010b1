/**
 * TCP connections and UDP sockets between the processes of a simulation. The stack sends its packets as datagrams of {@link
 * dev.ariadne.sim.network.SimNetwork} through a {@link dev.ariadne.sim.process.Host}, so network faults appear as they would on a real
 * network: as delays, resets and timeouts.
 *
 * <p>The stack has no fast retransmission and no congestion control except a slow start after a loss. TIME_WAIT is unnecessary because
 * initial sequence numbers are random 62-bit values.
 */
@NullMarked
package dev.ariadne.sim.stack;

import org.jspecify.annotations.NullMarked;
