package dev.ariadne.scenarios.lab.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The protocol that a load generator uses on one connection. Only one request is in flight at a time. */
interface Dialect {
    /** Starts the protocol on a new connection. */
    interface Opening {
        /** @param out sends bytes on the connection */
        Dialect on(Consumer<ByteBuffer> out);
    }

    /** The state of a response. */
    enum Answer {
        UNDER_WAY,
        DONE,
        FAILED,
    }

    /** Adapts a pre-encoded request so that it can be sent next on this connection. */
    void prepare(ByteBuffer request);

    /** Consumes the received bytes, and returns the state of the response. */
    Answer read(ByteBuffer arrived) throws IOException;
}
