package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.stack.TcpEnd.Failure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One end of a TCP connection. No method blocks; to wait, register a callback with {@link #onChange}. Failures have the same exception types
 * and messages as those of JDK sockets on Linux.
 */
@Internal
public final class TcpConnection {
    private final TcpEnd end;

    /** Whether the failure has been reported to the program. Later writes fail with "Broken pipe". */
    private boolean isFailureTold;

    TcpConnection(TcpEnd end) {
        this.end = end;
    }

    public HostPort local() {
        return end.local;
    }

    public HostPort remote() {
        return end.remote;
    }

    public Endpoint localEndpoint() {
        return end.localEndpoint;
    }

    public Endpoint remoteEndpoint() {
        return end.remoteEndpoint;
    }

    /** Returns true if the handshake has completed, and false while it is in progress. Throws if the connection attempt failed. */
    public boolean finishConnect() throws ConnectException {
        Failure failure = end.failure();
        if (!end.wasOpen() && failure != null) {
            throw new ConnectException(failure.message);
        }
        return end.wasOpen();
    }

    /** Returns whether the connection is established, and has neither failed nor been closed by both sides. */
    public boolean isConnected() {
        return end.isOpen();
    }

    /** Returns whether the connection or the connection attempt has failed because of a reset, a refusal or a timeout. */
    public boolean isFailed() {
        return end.failure() != null;
    }

    /** Returns whether a read would return data, return the end of the stream, or throw. */
    public boolean isReadable() {
        return end.input.available() > 0 || end.input.discards() || end.input.isOver() || isFailed();
    }

    /** Returns whether the end of the peer's stream has arrived, even if data before it is still unread. */
    public boolean hasPeerFinished() {
        return end.input.isOver();
    }

    /** Returns whether the program has ended the outgoing stream. */
    public boolean hasFinished() {
        return end.output.isEnding();
    }

    /** Returns the number of written bytes that the peer has not acknowledged. */
    public int unacknowledged() {
        return end.output.buffered();
    }

    /** Returns whether a write would accept data or throw. */
    public boolean isWritable() {
        return end.isGone() || (end.isOpen() && (end.output.room() > 0 || end.output.isEnding()));
    }

    /** Returns whether the peer has acknowledged the whole stream, including its end, or the connection no longer exists. */
    public boolean isFlushed() {
        return end.isGone() || end.output.isDone();
    }

    /** Resets both ends, as a router between them could, and discards the data that this end has not read. */
    public void injectReset() {
        end.injectReset();
    }

    /** Returns the number of bytes that can be read immediately. */
    public int available() {
        return end.input.available();
    }

    /** Reads available bytes. Returns their number, 0 if none has arrived yet, or −1 at the end of the stream. */
    public int read(byte[] to, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, to.length);
        checkNotClosed();
        int count = end.input.read(to, offset, length);
        if (count > 0) {
            end.hasRead();
            return count;
        }
        if (length == 0) {
            return 0;
        }
        if (end.input.isOver() || end.input.discards()) {
            return -1;
        }
        Failure failure = end.failure();
        if (failure != null) {
            isFailureTold = true;
            throw new SocketException(failure.message);
        }
        return 0;
    }

    /** Writes as many bytes as fit into the send buffer, and returns their number, which may be 0. */
    public int write(byte[] from, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, from.length);
        checkNotClosed();
        if (end.isGone() || end.output.isEnding()) {
            throw brokenPipe();
        }
        return end.isOpen() ? end.output.write(from, offset, length) : 0;
    }

    /** Writes one byte of urgent data. Returns false if the send buffer is full. */
    public boolean writeUrgent(byte value) throws IOException {
        checkNotClosed();
        if (end.isGone() || end.output.isEnding()) {
            throw brokenPipe();
        }
        return end.isOpen() && end.output.writeUrgent(value);
    }

    /** Sets whether reads return the peer's urgent bytes. By default, reads skip them. */
    public void readUrgent(boolean on) {
        end.input.readUrgent(on);
    }

    /** Changes the buffer sizes and the port sharing options of the connection. */
    public void configure(SocketSettings settings) {
        end.configure(settings);
        end.hasRead();
    }

    /**
     * Sets SO_LINGER. With 0 seconds, {@link #close} resets the connection. With a positive value, the peer acknowledges the end of the
     * stream without delay, because the caller will wait for {@link #isFlushed}.
     *
     * @param seconds the linger time, or a negative value to turn lingering off
     */
    public void linger(int seconds) {
        end.linger(seconds);
    }

    /** Sets TCP_USER_TIMEOUT, the time after which unacknowledged data or probes end the connection. The value 0 selects the default. */
    public void userTimeout(long nanos) {
        end.output.userTimeoutNanos = nanos;
        end.keepAlive.userTimeoutNanos = nanos;
    }

    /** Sends a delayed acknowledgement now, as TCP_QUICKACK does. */
    public void acknowledgeNow() {
        end.flushAcknowledgement();
    }

    private SocketException brokenPipe() {
        Failure failure = end.failure();
        if (failure == null || isFailureTold || end.input.isOver()) {
            return new SocketException("Broken pipe");
        }
        isFailureTold = true;
        return new SocketException(failure == Failure.RESET ? "Connection reset by peer" : failure.message);
    }

    private void checkNotClosed() throws SocketException {
        if (end.isClosed()) {
            throw new SocketException("Socket closed");
        }
    }

    /** Ends the outgoing stream after the data already written. Reading remains possible. */
    public void shutdownOutput() {
        end.shutdownOutput();
    }

    /** Discards all buffered and future input. Later reads return the end of the stream. */
    public void shutdownInput() {
        end.input.discard();
        end.hasRead();
    }

    /**
     * Closes the connection. Written data is still delivered. However, the connection is reset if the program has not read all received
     * data, or if the peer sends more data.
     */
    public void close() {
        end.close();
    }

    /** Resets the connection, like a close with an SO_LINGER of 0. */
    public void abort() {
        end.abort();
    }

    /** Sets TCP_NODELAY. If it is off, small writes are coalesced while earlier data is unacknowledged (Nagle's algorithm). */
    public void noDelay(boolean on) {
        end.output.noDelay(on);
        if (end.isOpen()) {
            end.output.transmit();
        }
    }

    /**
     * Configures keep-alive probes, which detect a dead peer on an idle connection.
     *
     * @param idleNanos how long the peer must be silent before the first probe; 0 disables probes
     * @param intervalNanos the time between probes
     * @param probes the number of unanswered probes after which the connection times out
     */
    public void keepAlive(long idleNanos, long intervalNanos, int probes) {
        checkArgument(
                idleNanos >= 0 && intervalNanos > 0 && probes > 0,
                "cannot keep alive after %s, every %s, %s times",
                idleNanos,
                intervalNanos,
                probes);
        if (!end.isClosed() && !end.isGone()) {
            end.keepAlive.set(idleNanos, intervalNanos, probes);
        }
    }

    /**
     * Sets the callback that runs when more data can be read or written, or when the connection is established or ends. Check the connection
     * once after setting the callback, because data may already have arrived, especially on a newly accepted connection.
     */
    public void onChange(Runnable hook) {
        end.onChange(hook);
    }
}
