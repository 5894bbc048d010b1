package dev.ariadne.sim.world;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Describes the data of one TCP connection in the terms of its protocol, for example as SQL statements and their results. Each end of the
 * connection has its own decoder, which receives all data of both directions in order. A decoder must accept malformed data.
 */
@Internal
public interface ProtocolDecoder {
    /**
     * Decodes the next bytes from the client. Returns one line that describes the messages which these bytes complete, or an
     * empty string if they complete no message.
     */
    String request(byte[] data, int length);

    /** Like {@link #request}, for the next bytes from the server. */
    String response(byte[] data, int length);

    /** Declares that this decoder is at the server's end of the connection with the given {@link Activity#id}. */
    default void accepted(long connection) {}

    /** Returns whether the bytes of the latest {@link #response} may acknowledge a change that other clients can see. */
    default boolean mayHaveCommitted() {
        return true;
    }
}
