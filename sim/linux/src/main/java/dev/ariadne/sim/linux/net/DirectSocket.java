package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.file.Caller;
import dev.ariadne.sim.linux.file.Channel;
import dev.ariadne.sim.linux.file.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A connection between the test and a server that bypasses the network. The server sees a TCP connection from the loopback address. */
public final class DirectSocket extends LinuxSocket {
    private static final int CLIENT_PORT = 1;

    private final Channel input = new Channel(Integer.MAX_VALUE, false);
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final byte[] localAddress;
    private final byte[] peerAddress;

    DirectSocket(NetworkSocket listener, int port) {
        super(listener.family, SOCK_STREAM);
        InetAddress loopback = listener.loopback();
        localAddress = listener.encode(new InetSocketAddress(loopback, port));
        peerAddress = listener.encode(new InetSocketAddress(loopback, CLIENT_PORT));
        input.forReader.add(changes::signal);
    }

    // The test's end.

    public void deliver(byte[] request) {
        try {
            input.write(Message.of(request));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the data that the server has sent since the last call. */
    public byte[] takeOutput() {
        byte[] data = output.toByteArray();
        output.reset();
        return data;
    }

    public void hangUp() {
        input.setWriterGone(true);
    }

    // The server's end.

    @Override
    public void bind(Caller caller, ByteBuffer address) throws IOException {
        throw Errno.EINVAL.failure();
    }

    @Override
    public boolean connect(Caller caller, ByteBuffer address) throws IOException {
        throw Errno.EISCONN.failure();
    }

    @Override
    public byte[] localAddress() {
        return localAddress;
    }

    @Override
    public byte[] peerAddress() {
        return peerAddress;
    }

    @Override
    public @Nullable Message receive(int most, boolean peeks) {
        return input.read(most, peeks);
    }

    @Override
    public int send(Caller caller, Message message) throws IOException {
        Errno.EPIPE.unless(!input.isWriterGone());
        output.writeBytes(message.data());
        return message.data().length;
    }

    @Override
    public void shutdown(boolean endsInput, boolean endsOutput) {}

    @Override
    public int events() {
        return OUT | (input.hasData() ? IN : 0) | (input.isWriterGone() ? IN | PEER_FINISHED : 0);
    }

    @Override
    public int available() {
        return input.size();
    }
}
