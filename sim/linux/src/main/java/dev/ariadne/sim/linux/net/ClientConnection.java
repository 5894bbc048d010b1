package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.World;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A simulated TCP connection, as a server sees it. */
public class ClientConnection {
    private final World world;
    private final int server;
    private final String protocol;
    private final int client;
    private final Addresses addresses;

    /** The {@link Activity#id} of this connection. */
    private final long id;

    private final long acceptedAt;

    private boolean isClosed;

    /** The two ends of a connection. */
    public record Addresses(InetSocketAddress client, InetSocketAddress server) {
        /** The size of the encoded form. */
        public static final int BYTES = 12;

        /** Returns the IPv4 address and the port of the client and then of the server, in network byte order. */
        public byte[] encode() {
            ByteBuffer bytes = ByteBuffer.allocate(BYTES);
            for (InetSocketAddress end : List.of(client, server)) {
                bytes.putInt((int) IpAddress.of(end.getAddress()).low()).putShort((short) end.getPort());
            }
            return bytes.array();
        }
    }

    public ClientConnection(World world, String protocol, int server, Addresses addresses) {
        this.world = world;
        this.protocol = protocol;
        this.server = server;
        this.addresses = addresses;
        client = world.addresses()
                .hostOf(IpAddress.of(addresses.client.getAddress()).host());
        acceptedAt = world.now();
        id = Activity.connectionId(client, addresses.client.getPort(), server, addresses.server.getPort());
    }

    public long id() {
        return id;
    }

    public Addresses addresses() {
        return addresses;
    }

    /** Returns the number of the client's machine. */
    public int machine() {
        return client;
    }

    /**
     * Adds a response to the hash of the run. If the server responds differently in two runs, their hashes therefore diverge at this point.
     *
     * @param text describes the data and its request in the trace; it is called only if the trace needs it
     */
    public void record(byte[] data, Supplier<String> text) {
        String line = world.trace().isTold() ? text.get() : "";
        world.trace().recordUnhashed(world.now(), protocol, server, client, Arrays.hashCode(data), line);
    }

    /** Adds a line about this connection to the trace, without changing the hash. */
    public void trace(Supplier<String> text) {
        if (world.trace().isTold()) {
            world.trace().tell(world.now(), protocol, server, client, text.get());
        }
    }

    /** Returns whether neither side has ended the connection. */
    public boolean isOpen() {
        return !isClosed;
    }

    /** Marks the connection as closed. Data that the server has already written is still sent. */
    public void close() {
        isClosed = true;
    }

    /** Returns the client's sends on this connection in a traced run. */
    public Sends sends(Chronicle chronicle) {
        return new Sends(clientActivities(chronicle).stream()
                .filter(activity -> activity.kind() == Activity.Kind.REQUEST)
                .toList());
    }

    /** Returns all activities of the client's end of this connection in a traced run. */
    public List<Activity> clientActivities(Chronicle chronicle) {
        List<Activity> own = new ArrayList<>();
        for (Activity activity : chronicle.activities()) {
            if (activity.id() != id || activity.machine() != client) {
                continue;
            }
            if (activity.kind() == Activity.Kind.CONNECT) { // earlier and later connections can have the same port
                if (activity.time() > acceptedAt) {
                    break;
                }
                own.clear();
            }
            own.add(activity);
        }
        return own;
    }

    /** The sends of one client connection, each with its source line. */
    public record Sends(List<Activity> activities) {
        /**
         * Returns the send that contained a byte, or null if it was not recorded.
         *
         * @param position the offset of the byte in the client's stream
         * @param receivedAt when the server received the byte
         */
        public @Nullable Activity containing(long position, long receivedAt) {
            for (int i = activities.size() - 1; i >= 0; i--) {
                Activity send = activities.get(i);
                if (send.time() <= receivedAt && send.position() <= position) {
                    return send;
                }
            }
            return null;
        }
    }
}
