package dev.ariadne.raft.host;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** The output to which a link writes its frames after the handshake. */
interface PeerOutput extends Closeable {
    /** Whether {@link #begin} can write without blocking. If not, it writes nothing. */
    boolean isDirect();

    /**
     * Writes and consumes as many bytes as possible without blocking. An error is reported by the next {@link #write}.
     */
    void begin(ByteBuffer frame);

    /** Writes the whole frame, or buffers it until {@link #flush}. */
    void write(ByteBuffer frame) throws IOException;

    void flush() throws IOException;

    /**
     * Waits up to {@link PeerLink#PING_MILLIS} for acknowledgements, and consumes them. One thread may call this method while another thread writes.
     *
     * @return the number of acknowledgements, or -1 if the peer has closed the connection
     */
    int awaitAcknowledgements() throws IOException;

    /** Releases the resources of this output, except for its socket. */
    @Override
    default void close() throws IOException {}

    /** Returns the output for a connection. The caller must not use the connection for anything else afterwards. */
    static PeerOutput on(Socket talk) throws IOException {
        SocketChannel channel = talk.getChannel();
        return channel == null ? new Blocking(talk) : new Direct(channel);
    }

    /** Non-blocking output for plain TCP. */
    final class Direct implements PeerOutput {
        private static final long ROOM_MILLIS_MAX = 100;
        private static final int SLICE_BYTES_MAX = 2 << 20;

        private final SocketChannel channel;
        private final Selector readable;
        private final ByteBuffer acknowledgements = ByteBuffer.allocate(64);

        private Direct(SocketChannel channel) throws IOException {
            this.channel = channel;
            channel.configureBlocking(false);
            readable = Selector.open();
        }

        @Override
        public boolean isDirect() {
            return true;
        }

        @Override
        public void begin(ByteBuffer frame) {
            try {
                var unused = writeSlice(frame);
            } catch (IOException gone) {
                // The frame is queued for the link's thread, which will detect the error.
            }
        }

        @Override
        public void write(ByteBuffer frame) throws IOException {
            while (frame.hasRemaining()) {
                if (writeSlice(frame) == 0) {
                    awaitRoom();
                }
            }
        }

        /** Writes a part of a long frame, because the channel copies all of the remaining bytes on every call. */
        private int writeSlice(ByteBuffer frame) throws IOException {
            int limit = frame.limit();
            try {
                return channel.write(frame.limit(Math.min(limit, frame.position() + SLICE_BYTES_MAX)));
            } finally {
                frame.limit(limit);
            }
        }

        /** Waits for space in the socket buffer. This is rare, so the method opens a new selector each time. */
        private void awaitRoom() throws IOException {
            try (Selector selector = Selector.open()) {
                channel.register(selector, SelectionKey.OP_WRITE);
                selector.select(ROOM_MILLIS_MAX);
            } catch (CancelledKeyException closed) {
                throw new IOException("the connection was closed", closed);
            }
        }

        @Override
        public void flush() {}

        @Override
        public int awaitAcknowledgements() throws IOException {
            try {
                channel.register(readable, SelectionKey.OP_READ);
                readable.select(key -> {}, PeerLink.PING_MILLIS);
            } catch (ClosedSelectorException | CancelledKeyException closed) {
                return -1;
            }
            return channel.read(acknowledgements.clear());
        }

        @Override
        public void close() throws IOException {
            readable.close();
        }
    }

    /** Blocking output for TLS, in which a write may have to wait for the peer. */
    final class Blocking implements PeerOutput {
        private static final int BUFFER_BYTES = 64 << 10;

        private final Socket talk;
        private final OutputStream out;

        private Blocking(Socket talk) throws IOException {
            this.talk = talk;
            this.out = new BufferedOutputStream(talk.getOutputStream(), BUFFER_BYTES);
            talk.setSoTimeout(PeerLink.PING_MILLIS);
        }

        @Override
        public boolean isDirect() {
            return false;
        }

        @Override
        public void begin(ByteBuffer frame) {}

        @Override
        public void write(ByteBuffer frame) throws IOException {
            out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        @Override
        public int awaitAcknowledgements() throws IOException {
            try {
                return talk.getInputStream().read(new byte[64]);
            } catch (SocketTimeoutException none) {
                return 0;
            }
        }
    }
}
