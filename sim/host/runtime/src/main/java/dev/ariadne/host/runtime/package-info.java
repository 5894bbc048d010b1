/**
 * Runs an event-driven program in production.
 *
 * <p>One Netty thread is the event loop. It runs the program's boot, timers and handlers, and also its connections. The {@code Dispatcher} shares
 * that thread fairly. Actors and name lookups block, and therefore run on other threads.
 *
 * <p>No sender can make a process use unbounded memory:
 *
 * <ul>
 *   <li>{@code Transport} limits the number of connections, before and after their greetings, and keeps one accepted connection for each ID.
 *   <li>A {@code Connection} holds one read. Before the greeting, it rejects any other frame at its header.
 *   <li>The incomplete messages of all connections share one {@code SharedSpace}, and the backlogs of all clients share another.
 *   <li>{@code Delivery} pauses the connections while the actors are behind.
 *   <li>A {@code TaskQueue} blocks an actor or a calling thread that is faster than the loop.
 * </ul>
 */
@NullMarked
package dev.ariadne.host.runtime;

import org.jspecify.annotations.NullMarked;
