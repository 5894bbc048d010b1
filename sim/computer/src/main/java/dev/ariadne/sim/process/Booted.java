package dev.ariadne.sim.process;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A running incarnation of a program, with the callbacks that only the simulator makes. */
@FunctionalInterface
public interface Booted extends dev.ariadne.host.Booted {
    /** Called when the connection with a peer was reset. Messages in flight between the two endpoints are lost. */
    default void disconnected(int peer) {}

    /**
     * Holds the next datagram from a peer, or all packets of the next connection on which the peer sends data. Returns the action that delivers them.
     *
     * @param onHold runs when the first packet is held
     */
    @Internal
    default Runnable delayNextMessage(int peer, Runnable onHold) {
        return () -> {};
    }

    /**
     * Permanently drops all packets of the next TCP connection on which this process sends data to a peer. Returns an action that cancels the loss
     * if it has not begun.
     *
     * @param onLoss runs when the first packet is dropped
     */
    @Internal
    default Runnable loseNextConnection(int peer, Runnable onLoss) {
        return () -> {};
    }

    /**
     * Like {@link #loseNextConnection}, but the returned action also ends a loss that has begun. It does not if the process has sent a further
     * request on the connection after the given time without a response.
     */
    @Internal
    default Runnable stallNextConnection(int peer, long patienceNanos, Runnable onLoss) {
        return () -> {};
    }

    /** Returns whether a reset of the link to a peer would break a connection. */
    @Internal
    default boolean isConnectedTo(int peer) {
        return false;
    }

    /** Requests a graceful shutdown, like SIGTERM. Returns false if the program does not support one. */
    default boolean stop() {
        return false;
    }

    /**
     * Called before {@link #ended} if the process ends but its machine stays up. The program can still send the packets
     * that an operating system sends for a terminated process.
     *
     * @return the stand-in for the operating system, which responds to messages until the process restarts, or null to
     *     drop those messages
     */
    @Internal
    default @Nullable Deputy leaves() {
        return null;
    }

    /** Called when the incarnation has ended, for any reason. Its later actions have no effect. */
    default void ended() {}

    /** Returns whether the program's events may run on any JVM thread, provided that they run one at a time. */
    default boolean runsOnAnyThread() {
        return false;
    }

    /** Called when the boot has finished, before any other event. */
    default void started() {}
}
