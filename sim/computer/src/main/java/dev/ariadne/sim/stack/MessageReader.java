package dev.ariadne.sim.stack;

import dev.ariadne.sim.network.Receiver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BiPredicate;

/** Decodes the stream that a {@link MessageWriter} produces. */
final class MessageReader {
    /** The field that is being read. */
    private enum Part {
        NAME,
        LENGTH,
        MESSAGE,
    }

    private final TcpConnection connection;
    private final BiPredicate<Integer, MessageReader> isWanted;
    private final Receiver receiver;
    private Part part = Part.NAME;
    private byte[] bytes = new byte[Long.BYTES];
    private int read;
    private long name;
    private boolean isStopped;

    /**
     * @param isWanted decides whether to keep the connection; it is called once the connection's name has been read
     */
    MessageReader(TcpConnection connection, BiPredicate<Integer, MessageReader> isWanted, Receiver receiver) {
        this.connection = connection;
        this.isWanted = isWanted;
        this.receiver = receiver;
        connection.onChange(this::goOn);
    }

    /** Returns the connection's name, a number that increases with each connection that the peer opens. */
    long name() {
        return name;
    }

    void stop() {
        isStopped = true;
        connection.abort();
    }

    /** Reads all available bytes and delivers the complete messages. */
    void goOn() {
        try {
            while (!isStopped) {
                int count = connection.read(bytes, read, bytes.length - read);
                read += Math.max(0, count);
                if (read < bytes.length) {
                    return;
                }
                read = 0;
                take(bytes);
            }
        } catch (IOException e) {
            isStopped = true; // The sender's own end of the connection reports the failure to the sender.
        }
    }

    private void take(byte[] whole) {
        int from = connection.remote().host();
        switch (part) {
            case NAME -> {
                name = ByteBuffer.wrap(whole).getLong();
                expect(Part.LENGTH, Integer.BYTES);
                if (!isWanted.test(from, this)) {
                    stop();
                }
            }
            case LENGTH -> expect(Part.MESSAGE, ByteBuffer.wrap(whole).getInt());
            case MESSAGE -> {
                expect(Part.LENGTH, Integer.BYTES);
                receiver.receive(from, whole);
            }
        }
    }

    private void expect(Part next, int length) {
        part = next;
        bytes = new byte[length];
    }
}
