package dev.ariadne.sim.world;

import java.nio.ByteBuffer;

/** Records the {@link Activity activities} of one process, with the calling thread as their origin. */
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

    /** The number of bytes that an excerpt shows at most. */
    int EXCERPT_BYTES = 200;

    /** Returns whether activities are kept. Callers check this before they build any text. */
    boolean isOn();

    /** Records an activity; see {@link Activity} for the parameters. */
    void record(Activity.Kind kind, String target, int peer, long id, long position, long bytes, String text);

    /** Records an activity that involves no file, connection or data. */
    default void record(Activity.Kind kind, String target, String text) {
        record(kind, target, 0, 0, 0, 0, text);
    }

    /** Returns the start of a buffer's remaining bytes as ASCII text. A dot stands for each unprintable byte. The buffer is not changed. */
    static String excerpt(ByteBuffer data) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(data.remaining(), EXCERPT_BYTES); i++) {
            byte next = data.get(data.position() + i);
            switch (next) {
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default -> text.append(next >= ' ' && next <= '~' ? (char) next : '.');
            }
        }
        return data.remaining() > EXCERPT_BYTES ? text + "..." : text.toString();
    }
}
