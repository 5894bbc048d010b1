package dev.ariadne.sim.lockstep;

import java.io.Closeable;
import java.io.IOException;

/**
 * A real server behind a {@link Bridge}. The bridge calls it outside the simulation, so it uses real files and sockets. Each call returns only
 * when the server has done all work that is possible at the bridge's current time. An exception fails the run.
 */
public interface RealServer extends Closeable {
    /** The deadline of a server that has no timer. */
    long NEVER = Long.MAX_VALUE;

    /** The server's side of one connection. */
    interface Session {
        /** Handles the client's next bytes. They can end in the middle of a message. */
        void receive(byte[] data) throws IOException;

        /** Handles a connection that the client has closed or reset. It is not called after the server has ended the connection. */
        void hangUp() throws IOException;
    }

    /** Starts the server. This is called for the first start and after each {@link #stop} or {@link #kill}. */
    void start() throws IOException;

    /** Ends the server because its machine has crashed. The sessions receive no further call. */
    void kill() throws IOException;

    /** Shuts the server down gracefully. Data that it sends during this call still reaches the clients. */
    void stop() throws IOException;

    /** Returns whether the server, which has started, still rejects requests at the given {@link Bridge#monotonicMicros}. */
    default boolean isRecovering(long monotonicMicros) {
        return false;
    }

    Session accept(RelayedConnection client) throws IOException;

    /** Returns the {@link Bridge#monotonicMicros} of the next timer, or {@link #NEVER}. */
    long deadline();

    /** Runs the timers that are due. The bridge calls this before it delivers any input. */
    void runTimers() throws IOException;

    /** Kills the server and deletes its files at the end of the run, even if it never started. */
    @Override
    void close() throws IOException;
}
