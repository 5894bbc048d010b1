package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.stack.TcpEnd.Failure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.Objects;

/**
 * One end of a TCP connection. Nothing here blocks: whoever wants to wait has {@link #onChange} wake him. What fails, fails with the
 * exceptions and messages that sockets of the JDK have on Linux.
 */
public final class TcpConnection {
    private final TcpEnd end;

    /** Whether the program was told of the failure. After that a write meets a broken pipe. */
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

    /** Whether the connection is there; false while it is being made. Throws if that failed. */
    public boolean finishConnect() throws ConnectException {
        Failure failure = end.failure();
        if (!end.wasOpen() && failure != null) {
            throw new ConnectException(failure.message);
        }
        return end.wasOpen();
    }

    /** Whether a connection was made, and neither failed nor was closed on both sides. */
    public boolean isConnected() {
        return end.isOpen();
    }

    /** Whether the connection, or the attempt to make it, ended by force. */
    public boolean isFailed() {
        return end.failure() != null;
    }

    /** Whether a read would give something, if only the end or an exception. */
    public boolean isReadable() {
        return end.input.available() > 0 || end.input.discards() || end.input.isOver() || isFailed();
    }

    /** Whether a write would take something, or throw. */
    public boolean isWritable() {
        return end.isGone() || (end.isOpen() && (end.output.room() > 0 || end.output.isEnding()));
    }

    /** Whether the peer has acknowledged everything, to the end; or nobody will any more. */
    public boolean isFlushed() {
        return end.isGone() || end.output.isDone();
    }

    /** How many bytes can be read at once. */
    public int available() {
        return end.input.available();
    }

    /** Reads what is there. Returns how many bytes, 0 for none yet, −1 at the end. */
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

    /** Writes as much as there is room for. Returns how many bytes, 0 for none at present. */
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

    /** Changes the buffer sizes, and how the connection shares its port. */
    public void configure(SocketSettings settings) {
        end.configure(settings);
        end.hasRead();
    }

    /**
     * Sets SO_LINGER. With 0 seconds, {@link #close} resets the connection. With more, the peer acknowledges the end of the stream without
     * delay, because the caller will wait for {@link #isFlushed}.
     *
     * @param seconds negative to turn lingering off
     */
    public void linger(int seconds) {
        end.linger(seconds);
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

    /** Ends the stream to the peer, behind what was written. Reading goes on. */
    public void shutdownOutput() {
        end.shutdownOutput();
    }

    /** Reads only the end from now on. What the peer still sends is thrown away. */
    public void shutdownInput() {
        end.input.discard();
        end.hasRead();
    }

    /**
     * Closes the connection. What was written still arrives, unless something was left unread: then the connection is reset, as it is
     * when the peer sends more.
     */
    public void close() {
        end.close();
    }

    /** Resets the connection, as one does that is closed without lingering. */
    public void abort() {
        end.abort();
    }

    /** Whether small writes leave at once. Otherwise they wait for one another while something is not acknowledged. */
    public void noDelay(boolean on) {
        end.output.noDelay(on);
        if (end.isOpen()) {
            end.output.transmit();
        }
    }

    /**
     * Asks the peer, once nothing was heard of it for a while, whether it is still there.
     *
     * @param idleNanos how long nothing must have been heard; 0 for never asking
     * @param intervalNanos between two questions
     * @param probes without an answer after which the connection has timed out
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
     * Calls this, from now on, whenever more can be read or written than before, or the connection was made or ended. Something may have
     * come already, above all on a connection that was just accepted; so look once after setting it.
     */
    public void onChange(Runnable hook) {
        end.onChange(hook);
    }
}
