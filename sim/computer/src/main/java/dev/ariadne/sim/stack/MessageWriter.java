package dev.ariadne.sim.stack;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/** Writes a stream that starts with the connection's name, which is a 64-bit number, and continues with length-prefixed messages. */
final class MessageWriter {
    private final TcpConnection connection;
    private final Runnable onBroken;

    /** The byte arrays that are not completely written yet. */
    private final ArrayDeque<byte[]> pieces = new ArrayDeque<>();

    /** The number of bytes of the first piece that have been written. */
    private int written;

    MessageWriter(TcpConnection connection, long name, Runnable onBroken) {
        this.connection = connection;
        this.onBroken = onBroken;
        pieces.add(ByteBuffer.allocate(Long.BYTES).putLong(name).array());
        connection.noDelay(true);
        connection.onChange(this::goOn);
    }

    void write(byte[] message) {
        pieces.add(ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .array());
        goOn();
    }

    private void goOn() {
        if (connection.isFailed()) {
            onBroken.run();
            return;
        }
        try {
            while (!pieces.isEmpty() && connection.isWritable()) {
                byte[] first = pieces.element();
                written += connection.write(first, written, first.length - written);
                if (written == first.length) {
                    pieces.remove();
                    written = 0;
                }
            }
        } catch (IOException e) {
            throw new AssertionError("a connection failed that had not", e);
        }
    }
}
