package dev.ariadne.sim.postgres.common;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Splits one direction of a connection into messages. */
public final class MessageStream {
    /** The limits of PostgreSQL itself. */
    private static final int STARTUP_BYTES_MAX = 10_000;

    private static final int MESSAGE_BYTES_MAX = 1 << 30;

    private ByteBuffer unread = ByteBuffer.allocate(256).flip();
    private long position;
    private boolean expectsStartup;
    private boolean isMalformed;

    public MessageStream(boolean isFromClient) {
        expectsStartup = isFromClient;
    }

    public void add(byte[] data, int length) {
        if (isMalformed) {
            return;
        }
        ByteBuffer target = unread.remaining() + length <= unread.capacity()
                ? unread.compact()
                : ByteBuffer.allocate(2 * unread.remaining() + length).put(unread);
        unread = target.put(data, 0, length).flip();
    }

    /** Returns whether a message had an impossible length. No further message follows. */
    public boolean isMalformed() {
        return isMalformed;
    }

    /** Skips a byte that is not part of a message. Returns false if none has arrived. */
    boolean skipByte() {
        if (!unread.hasRemaining()) {
            return false;
        }
        unread.get();
        position++;
        return true;
    }

    /** Returns the next message, or null if it is not complete. */
    public @Nullable Message next() {
        int typeBytes = expectsStartup ? 0 : 1;
        if (isMalformed || unread.remaining() < typeBytes + 4) {
            return null;
        }
        int length = unread.getInt(unread.position() + typeBytes);
        isMalformed =
                expectsStartup ? length < 8 || length > STARTUP_BYTES_MAX : length < 4 || length > MESSAGE_BYTES_MAX;
        if (isMalformed || unread.remaining() < typeBytes + length) {
            return null;
        }
        char type = expectsStartup ? Message.STARTUP : (char) unread.get();
        isMalformed = type == Message.STARTUP && !expectsStartup;
        if (isMalformed) {
            return null;
        }
        byte[] body = new byte[unread.getInt() - 4];
        unread.get(body);
        Message message = new Message(type, position, body);
        position += typeBytes + length;
        expectsStartup = message.requestsEncryption();
        return message;
    }
}
