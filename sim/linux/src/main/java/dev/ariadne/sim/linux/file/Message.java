package dev.ariadne.sim.linux.file;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Data that passes through a socket or a pipe.
 *
 * @param address the sender's address in received data, and the receiver's address in data to send; it may be empty
 * @param files the files that the sender passes; the receiver must release them
 * @param process the ID of the sender
 */
@SuppressWarnings("ArrayRecordComponent") // messages are never compared
public record Message(byte[] data, byte[] address, List<Description> files, int process) {
    public static Message of(byte[] data) {
        return of(data, new byte[0]);
    }

    public static Message of(byte[] data, byte[] address) {
        return new Message(data, address, List.of(), 0);
    }

    /** Releases the files of a received message, and returns its data. The result is null if there is no message. */
    public static byte @Nullable [] dataOnly(@Nullable Message received) {
        if (received == null) {
            return null;
        }
        received.files.forEach(Description::release);
        return received.data;
    }
}
