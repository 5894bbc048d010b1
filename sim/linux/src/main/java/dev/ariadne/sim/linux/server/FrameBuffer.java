package dev.ariadne.sim.linux.server;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Collects one direction of a connection, and splits it into the messages of a protocol whose header holds a little-endian length. */
public final class FrameBuffer {
    private final int headerBytes;
    private final ToIntFunction<ByteBuffer> totalLength;
    private ByteBuffer unread = ByteBuffer.allocate(256).flip();

    /** @param totalLength computes the length of a message, including its header, from a buffer that starts with the header */
    public FrameBuffer(int headerBytes, ToIntFunction<ByteBuffer> totalLength) {
        this.headerBytes = headerBytes;
        this.totalLength = totalLength;
    }

    public void add(byte[] data, int length) {
        ByteBuffer target = unread.remaining() + length <= unread.capacity()
                ? unread.compact()
                : ByteBuffer.allocate(2 * unread.remaining() + length).put(unread);
        unread = target.put(data, 0, length).flip();
    }

    /**
     * Returns the next message, positioned after its header, or null if it is not complete.
     *
     * @throws IllegalArgumentException if its length is impossible
     */
    public @Nullable ByteBuffer next() {
        if (unread.remaining() < headerBytes) {
            return null;
        }
        int length = totalLength.applyAsInt(unread.slice().order(ByteOrder.LITTLE_ENDIAN));
        if (length < headerBytes) {
            throw new IllegalArgumentException("A message has the length " + length + ".");
        } else if (unread.remaining() < length) {
            return null;
        }
        byte[] message = new byte[length];
        unread.get(message);
        return ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN).position(headerBytes);
    }

    /** Reads from a stream until a message is complete. */
    public ByteBuffer read(InputStream in) throws IOException {
        ByteBuffer message;
        while ((message = next()) == null) {
            byte[] data = new byte[16_384];
            int length = in.read(data);
            if (length < 0) {
                throw new EOFException("the server closed the connection");
            }
            add(data, length);
        }
        return message;
    }
}
