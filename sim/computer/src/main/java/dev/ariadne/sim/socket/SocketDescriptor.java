package dev.ariadne.sim.socket;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A socket of any protocol family. */
abstract class SocketDescriptor extends Descriptor {
    final Options options;

    SocketDescriptor(boolean isTcp) {
        options = new Options(isTcp);
    }

    void listen(int backlog) throws IOException {
        throw new IOException("Operation not supported");
    }

    /** Returns whether the socket is connected. Throws if the attempt failed. */
    boolean finishConnect() throws IOException {
        return true;
    }

    /** Returns the next connection, or null if none is waiting. */
    @Nullable
    SocketDescriptor accept() throws IOException {
        throw new IOException("Operation not supported");
    }

    void shutdown(boolean input, boolean output) {}

    /** Applies the options after the program has changed the option with the given name. */
    void optionChanged(String name) {}

    /** Returns how many connections may wait to be accepted. Linux caps the backlog at somaxconn, and queues one connection more than the backlog. */
    static int queueLength(int backlog) {
        return Math.max(0, Math.min(backlog, 4_096)) + 1;
    }
}
