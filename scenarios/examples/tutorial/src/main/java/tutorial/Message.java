package tutorial;

import java.nio.ByteBuffer;
import java.util.Comparator;

/** A value and its version. A replica responds to a message with the newest value that it has. */
record Message(long request, long version, long value) {
    static final int BYTES = 3 * Long.BYTES;

    /** Concurrent writes can choose the same version, and the greater value then wins. */
    static final Comparator<Message> OLDEST_FIRST =
            Comparator.comparing(Message::version).thenComparing(Message::value);

    byte[] bytes() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        return out.putLong(request).putLong(version).putLong(value).array();
    }

    static Message of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Message(in.getLong(), in.getLong(), in.getLong());
    }

    @Override
    public String toString() {
        int count = (int) request; // omits the random half
        return "request " + count + ": version " + version + ", value " + value;
    }
}
