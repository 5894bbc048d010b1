/**
 * A datagram network that can delay, lose, duplicate, reorder and corrupt messages. Each kind of random decision has its own random stream.
 * Links can be cut, clogged or limited in bandwidth. Connections are modelled only by resets, which drop the messages in flight and notify
 * both endpoints.
 */
@NullMarked
package dev.ariadne.sim.network;

import org.jspecify.annotations.NullMarked;
