package dev.ariadne.sim.lockstep;

import dev.ariadne.sim.linux.host.Watchdog;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A real connection to a Unix socket. A {@link Watchdog} limits every wait. */
public final class UnixChannel implements Closeable {
    private final SocketChannel channel;
    private final Selector selector;
    private final SelectionKey key;
    private final ByteBuffer received = ByteBuffer.allocate(1 << 14).flip();

    /** Connects to a socket. */
    public UnixChannel(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        selector = Selector.open();
        key = channel.configureBlocking(false).register(selector, 0);
    }

    /** Writes all remaining bytes of the buffer. */
    public void write(ByteBuffer data, Watchdog watchdog) throws IOException {
        while (data.hasRemaining()) {
            if (channel.write(data) == 0) {
                await(SelectionKey.OP_WRITE, watchdog);
            }
        }
    }

    /** Fills the rest of the buffer. Returns false if the stream ends first. */
    public boolean read(ByteBuffer into, Watchdog watchdog) throws IOException {
        while (into.hasRemaining()) {
            if (!received.hasRemaining()) {
                await(SelectionKey.OP_READ, watchdog);
                int count = channel.read(received.clear());
                received.flip();
                if (count < 0) {
                    return false;
                }
            }
            int length = Math.min(received.remaining(), into.remaining());
            into.put(received.array(), received.position(), length);
            received.position(received.position() + length);
        }
        return true;
    }

    private void await(int operation, Watchdog watchdog) throws IOException {
        key.interestOps(operation);
        selector.select(ready -> {}, watchdog.remainingMillis());
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            selector.close();
        }
    }
}
