package dev.ariadne.sim.hook;

import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/** Hooks that only observe the program. They do nothing unless the current thread is a {@link Listener}. */
public final class TraceHooks {
    /** A {@link Guest} that is notified about its thread's locks and buffers. */
    public interface Listener {
        /** Is called when the thread has acquired or released an exclusive lock of {@code java.util.concurrent}. */
        void lockChanged(AbstractOwnableSynchronizer lock, boolean isHeld);

        /** Is called once or twice when the thread has created a stream or writer that {@link StreamBuffers} can read. */
        void bufferCreated(Object stream);
    }

    private TraceHooks() {}

    public static void ownerSet(AbstractOwnableSynchronizer lock, @Nullable Thread owner) {
        if (Guest.current() instanceof Listener listener) {
            listener.lockChanged(lock, owner != null);
        }
    }

    public static void bufferCreated(BufferedOutputStream stream, OutputStream out) {
        created(stream);
    }

    public static void bufferCreated(BufferedOutputStream stream, OutputStream out, int size) {
        created(stream);
    }

    public static void bufferCreated(BufferedWriter writer, Writer out) {
        created(writer);
    }

    public static void bufferCreated(BufferedWriter writer, Writer out, int size) {
        created(writer);
    }

    public static void bufferCreated(OutputStreamWriter writer, OutputStream out) {
        created(writer);
    }

    public static void bufferCreated(OutputStreamWriter writer, OutputStream out, String charset) {
        created(writer);
    }

    public static void bufferCreated(OutputStreamWriter writer, OutputStream out, Charset charset) {
        created(writer);
    }

    public static void bufferCreated(OutputStreamWriter writer, OutputStream out, CharsetEncoder encoder) {
        created(writer);
    }

    private static void created(Object stream) {
        if (Guest.current() instanceof Listener listener) {
            listener.bufferCreated(stream);
        }
    }
}
