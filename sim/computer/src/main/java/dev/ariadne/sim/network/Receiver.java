package dev.ariadne.sim.network;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Handles the messages that arrive at an endpoint. */
@FunctionalInterface
public interface Receiver {
    /** Handles a message. The receiver owns the array. */
    void receive(int from, byte[] message);

    /** Returns whether the receiver may be called on any JVM thread, provided that calls do not overlap. */
    default boolean runsOnAnyThread() {
        return false;
    }

    /** Called when the connection with a peer was reset. Messages in flight between the two endpoints are lost. */
    default void disconnected(int peer) {}

    /** Returns whether a reset of the link to a peer would break a connection. */
    @Internal
    default boolean isConnectedTo(int peer) {
        return false;
    }
}
