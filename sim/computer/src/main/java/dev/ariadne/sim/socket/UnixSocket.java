package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A Unix domain stream socket. A machine has one process, so both ends of a connection belong to that process, and data arrives immediately. */
final class UnixSocket extends SocketDescriptor {
    /** The bound sockets of the process, by the identity of their socket files. */
    private final Map<String, UnixSocket> byFile;

    private final ArrayDeque<ByteBuffer> received = new ArrayDeque<>();
    private final ArrayDeque<UnixSocket> pending = new ArrayDeque<>();
    private int receivedBytes;

    /** The capacity of {@link #pending}; 0 unless the socket listens. */
    private int queueLength;

    private @Nullable UnixSocket peer;
    private boolean isInputOver;
    private boolean isOutputOver;

    /** Whether the peer closed without reading everything, and the program has not yet seen the error. */
    private boolean isReset;

    /** The bound path, or an empty string. */
    String path = "";

    /** The path of the peer at the time of connecting. */
    String peerPath = "";

    UnixSocket(Map<String, UnixSocket> byFile) {
        super(false);
        this.byFile = byFile;
    }

    void bind(String boundPath, String file) {
        path = boundPath;
        byFile.put(file, this);
    }

    @Override
    void listen(int backlog) {
        queueLength = queueLength(backlog);
    }

    /** Connects to the listener of a socket file. Returns false if the listener's queue is full. */
    boolean connect(String file) throws ConnectException {
        UnixSocket listener = byFile.get(file);
        if (listener == null || listener.queueLength == 0) {
            throw new ConnectException("Connection refused");
        }
        if (listener.pending.size() >= listener.queueLength) {
            return false;
        }
        UnixSocket accepted = new UnixSocket(byFile);
        accepted.path = listener.path;
        accepted.peerPath = path;
        accepted.peer = this;
        peer = accepted;
        listener.pending.add(accepted);
        listener.changed();
        return true;
    }

    @Override
    @Nullable
    UnixSocket accept() {
        return pending.poll();
    }

    @Override
    int ready() {
        if (peer == null) {
            return queueLength == 0 ? NetCalls.OUT | NetCalls.HANG_UP : pending.isEmpty() ? 0 : NetCalls.IN;
        }
        return (receivedBytes > 0 || isInputOver ? NetCalls.IN : 0)
                | (isOutputOver || freeBytes(peer) > 0 ? NetCalls.OUT : 0);
    }

    private int freeBytes(UnixSocket receiver) {
        return Math.max(0, 2 * options.number("SO_SNDBUF") - receiver.receivedBytes);
    }

    @Override
    byte @Nullable [] read(int most) throws IOException {
        UnixSocket sender = connectedPeer();
        if (receivedBytes == 0 && isReset) {
            isReset = false;
            throw new SocketException("Connection reset");
        } else if (receivedBytes == 0) {
            return isInputOver ? new byte[0] : null;
        }
        byte[] data = new byte[Math.min(most, receivedBytes)];
        for (int done = 0; done < data.length; ) {
            ByteBuffer first = received.getFirst();
            int count = Math.min(first.remaining(), data.length - done);
            first.get(data, done, count);
            done += count;
            if (!first.hasRemaining()) {
                received.removeFirst();
            }
        }
        receivedBytes -= data.length;
        sender.changed();
        return data;
    }

    @Override
    int write(byte[] data) throws IOException {
        UnixSocket receiver = connectedPeer();
        if (isOutputOver) {
            throw new IOException("Broken pipe");
        }
        int count = Math.min(data.length, freeBytes(receiver));
        if (count > 0) {
            receiver.received.add(ByteBuffer.wrap(Arrays.copyOf(data, count)));
            receiver.receivedBytes += count;
            receiver.changed();
        }
        return count;
    }

    private UnixSocket connectedPeer() throws IOException {
        if (peer == null) {
            throw new IOException("Transport endpoint is not connected");
        }
        return peer;
    }

    @Override
    int available() {
        return receivedBytes;
    }

    @Override
    void shutdown(boolean input, boolean output) {
        if (peer != null) {
            isInputOver |= input;
            isOutputOver |= output;
            peer.isOutputOver |= input;
            peer.isInputOver |= output;
            peer.changed();
            changed();
        }
    }

    @Override
    void close() {
        queueLength = 0;
        byFile.values().remove(this);
        for (UnixSocket unaccepted : pending) {
            unaccepted.disconnect(true);
        }
        pending.clear();
        disconnect(receivedBytes > 0);
    }

    private void disconnect(boolean resetsPeer) {
        if (peer != null) {
            peer.isReset = resetsPeer;
        }
        shutdown(true, true);
    }
}
