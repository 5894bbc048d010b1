package dev.ariadne.sim.world;

import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Records the {@link Activity activities} of one process, with the calling thread as their origin. */
@Internal
public interface ActivityLog {
    /** Records nothing. */
    ActivityLog OFF = new ActivityLog() {
        @Override
        public boolean isOn() {
            return false;
        }

        @Override
        public void record(
                Activity.Kind kind, String target, int peer, long id, long position, long bytes, String text) {}
    };

    /** The maximum number of bytes that an excerpt shows. */
    int EXCERPT_BYTES = 200;

    /** Returns whether activities are kept. Callers check this before they build any text. */
    boolean isOn();

    /** Records an activity; see {@link Activity} for the parameters. */
    void record(Activity.Kind kind, String target, int peer, long id, long position, long bytes, String text);

    /** Returns a decoder for one end of a new connection to a machine's port, or null if the protocol is unknown. */
    default @Nullable ProtocolDecoder newDecoder(int machine, int port) {
        return null;
    }

    /** Records an activity that involves no file, connection or data. */
    default void record(Activity.Kind kind, String target, String text) {
        record(kind, target, 0, 0, 0, 0, text);
    }

    /**
     * Returns a buffer's remaining bytes as ASCII text. If there are many bytes, the middle is omitted. A dot stands for each
     * unprintable byte. The buffer is not changed.
     */
    static String excerpt(ByteBuffer data) {
        int length = data.remaining();
        return length <= EXCERPT_BYTES
                ? printable(data, 0, length)
                : printable(data, 0, EXCERPT_BYTES / 2) + " ... " + printable(data, length - EXCERPT_BYTES / 2, length);
    }

    private static String printable(ByteBuffer data, int from, int to) {
        StringBuilder text = new StringBuilder();
        for (int i = from; i < to; i++) {
            byte next = data.get(data.position() + i);
            switch (next) {
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default -> text.append(next >= ' ' && next <= '~' ? (char) next : '.');
            }
        }
        return text.toString();
    }
}
