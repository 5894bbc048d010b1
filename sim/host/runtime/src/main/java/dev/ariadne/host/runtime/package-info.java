/**
 * Runs an event-driven program in production.
 *
 * <p>One Netty thread is the event loop. It runs the program's boot, timers and handlers, and also its connections, so a slow handler slows down
 * the senders. Actors and name lookups block, and therefore run on other threads.
 */
@NullMarked
package dev.ariadne.host.runtime;

import org.jspecify.annotations.NullMarked;
