/**
 * The interfaces of an event-driven program. A {@link dev.ariadne.host.Program} gets its time, its messages and its disk from a
 * {@link dev.ariadne.host.Host}, so the same classes run in the simulator and in production.
 */
@NullMarked
package dev.ariadne.host;

import org.jspecify.annotations.NullMarked;
