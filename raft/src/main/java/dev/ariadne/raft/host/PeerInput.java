package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.CodecException;
import java.io.DataInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The input of an incoming connection. Once the peer has sent a {@link #PING}, this stream acknowledges the data that arrives, and closes the
 * connection if the peer falls silent. It also acknowledges parts of a frame, so that a large frame on a slow link does not look like silence.
 */
final class PeerInput extends FilterInputStream {
    /** A byte between two frames that requests an acknowledgement. No frame starts with it. */
    static final byte PING = 'P';

    private static final int ACKNOWLEDGEMENT = 1;
    private static final long ACKNOWLEDGEMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(PeerLink.PING_MILLIS) / 2;

    /** A read timeout would cost several system calls for each message, so a timer detects silence instead. */
    private static final Executor SILENCE_TIMER = CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS, Runnable::run);

    /** The interval between two reports that a frame is still arriving. It is well below an election timeout. */
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Socket socket;
    private final OutputStream out;
    private final AtomicBoolean hasReceived = new AtomicBoolean();
    private boolean peerPings;
    private long acknowledgedAt;

    /** Receives the reports about the frame that is being read; null between frames. */
    private @Nullable Runnable progress;

    /** The time of the latest report, or at which the latest data between frames arrived. */
    private long reportedAt;

    /** @param talk the socket itself, or the TLS socket on top of it */
    PeerInput(Socket socket, Socket talk) throws IOException {
        super(talk.getInputStream());
        this.socket = socket;
        out = talk.getOutputStream();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = in.read(bytes, offset, length);
        if (count <= 0) {
            return count;
        }
        long now = System.nanoTime();
        if (peerPings && now - acknowledgedAt >= ACKNOWLEDGEMENT_NANOS) {
            acknowledge();
        }
        if (progress == null) {
            reportedAt = now;
        } else if (now - reportedAt >= PROGRESS_NANOS) {
            reportedAt = now;
            progress.run();
        }
        return count;
    }

    /**
     * Reads the next frame from a buffered stream that reads from this stream.
     *
     * @param onProgress runs at intervals if the frame takes long to arrive
     */
    byte[] nextFrame(DataInputStream buffered, Runnable onProgress) throws IOException, CodecException {
        skipPings(buffered);
        progress = onProgress;
        byte[] frame = TcpTransport.readFrame(buffered);
        progress = null;
        return frame;
    }

    private void skipPings(InputStream buffered) throws IOException {
        for (buffered.mark(1); buffered.read() == PING; buffered.mark(1)) {
            if (!peerPings) {
                peerPings = true;
                acknowledge();
                SILENCE_TIMER.execute(this::closeIfSilent);
            }
        }
        buffered.reset();
    }

    private void acknowledge() throws IOException {
        acknowledgedAt = System.nanoTime();
        hasReceived.set(true);
        out.write(ACKNOWLEDGEMENT);
    }

    private void closeIfSilent() {
        if (hasReceived.getAndSet(false)) {
            SILENCE_TIMER.execute(this::closeIfSilent);
        } else {
            TcpTransport.close(socket);
        }
    }
}
