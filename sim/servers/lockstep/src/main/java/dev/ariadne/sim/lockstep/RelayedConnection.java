package dev.ariadne.sim.lockstep;

import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A connection whose data a {@code Relay} carries. A {@link RealServer} can write to any connection during any of its calls. */
public final class RelayedConnection extends ClientConnection {
    final ArrayDeque<ByteBuffer> output = new ArrayDeque<>();
    boolean isReset;

    /** The options that the relay has yet to apply. */
    @Nullable
    KeepAlive keepAlive;

    /** The TCP keepalive options of a connection. */
    public record KeepAlive(int idleSeconds, int intervalSeconds, int probes) {}

    RelayedConnection(World world, String protocol, int server, Addresses addresses) {
        super(world, protocol, server, addresses);
    }

    /** {@linkplain #record Records} data, and queues it for the client. */
    public void send(byte[] data, Supplier<String> text) {
        record(data, text);
        queue(data);
    }

    public void queue(byte[] data) {
        if (isOpen() && data.length > 0) {
            output.add(ByteBuffer.wrap(data));
        }
    }

    /** Enables TCP keepalive, so that the machine detects a client that has vanished. A later call changes the options. */
    public void keepAlive(KeepAlive options) {
        keepAlive = options;
    }

    /** Resets the connection, and discards the queued data. */
    public void reset() {
        output.clear();
        close();
        isReset = true;
    }
}
