package dev.ariadne.sim.stack;

import dev.ariadne.sim.stack.Memberships.Group;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.util.ArrayDeque;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A bound UDP socket. The network may lose, duplicate and reorder its datagrams. The receiver drops a datagram that is corrupt or does
 * not fit into the receive buffer.
 */
@Internal
public final class UdpSocket {
    private static final int IPV4_DATA_MAX = 65_507;
    private static final int IPV6_DATA_MAX = 65_527;

    final Binding binding;
    private final NetworkStack stack;
    private Memberships memberships = new Memberships();
    private final ArrayDeque<Datagram> received = new ArrayDeque<>();
    private int receivedBytes;

    /** The only endpoint from which datagrams are accepted; null if the socket is not connected. */
    private @Nullable Endpoint peer;

    private boolean isUnreachable;
    private boolean isClosed;
    private Runnable onChange = () -> {};

    UdpSocket(NetworkStack stack, Binding binding) {
        this.stack = stack;
        this.binding = binding;
    }

    /** Returns the bound address and port. While the socket is connected, the source address replaces a wildcard. */
    public Endpoint localEndpoint() {
        IpAddress bound = binding.address;
        return new Endpoint(
                peer != null && bound.isWildcard() ? stack.source(bound, peer.address()) : bound, binding.port);
    }

    /** Accepts datagrams only from the given peer, and reports when its port is unreachable. Null disconnects the socket. */
    public void connectTo(@Nullable Endpoint to) {
        peer = to;
        isUnreachable = false;
    }

    boolean isConnected() {
        return peer != null;
    }

    public void configure(SocketSettings settings) {
        binding.settings = settings;
    }

    /** Replaces the multicast groups of this socket. Later changes to the given object also apply to the socket. */
    public void memberships(Memberships joined) {
        memberships = joined;
    }

    Memberships memberships() {
        return memberships;
    }

    /** Sends a datagram to a unicast address, which {@link NetworkStack#checkRoute} must accept. */
    public void sendTo(Endpoint to, byte[] data) throws IOException {
        stack.send(stack.source(binding.address, to.address()), to.address(), packet(to.address(), to.port(), data));
    }

    /**
     * Sends a datagram to a multicast group or a broadcast address. Each host gets its own copy, which is subject to the faults of its
     * link.
     *
     * @param toThisHost whether the sockets of this host receive the datagram
     * @param toOtherHosts whether the datagram leaves this host; ignored on the loopback interface
     */
    public void sendToGroup(Group group, int port, byte[] data, boolean toThisHost, boolean toOtherHosts)
            throws IOException {
        Packet packet = packet(group.address(), port, data);
        IpAddress loopback = group.address().isIpv4() ? IpAddress.LOOPBACK_IPV4 : IpAddress.LOOPBACK_IPV6;
        IpAddress source = stack.source(binding.address, group.onLoopback() ? loopback : group.address());
        if (toThisHost) {
            stack.loopBack(source, group, packet);
        }
        if (toOtherHosts && !group.onLoopback()) {
            stack.sendToNeighbours(packet.toGroup(group.address()));
        }
    }

    private Packet packet(IpAddress to, int port, byte[] data) throws IOException {
        check();
        if (data.length > (to.isIpv4() ? IPV4_DATA_MAX : IPV6_DATA_MAX)) {
            throw new SocketException("Message too long");
        }
        return Packet.single(Packet.UDP, binding.port, port, data.clone());
    }

    /** Returns the oldest datagram, or null if the receive buffer is empty. */
    public @Nullable Datagram receive() throws IOException {
        Datagram first = received.poll();
        if (first == null) {
            check();
        } else {
            receivedBytes -= first.data().length;
        }
        return first;
    }

    /** Returns the length of the oldest datagram, or 0 if the receive buffer is empty. */
    public int available() {
        Datagram first = received.peek();
        return first == null ? 0 : first.data().length;
    }

    /** Returns whether {@link #receive} would return a datagram or throw. */
    public boolean isReadable() {
        return !received.isEmpty() || isUnreachable;
    }

    /** Sets the callback that runs when a datagram arrives or the peer turns out to be unreachable. */
    public void onChange(Runnable hook) {
        onChange = hook;
    }

    public void close() {
        if (!isClosed) {
            isClosed = true;
            stack.close(this);
        }
    }

    private void check() throws IOException {
        if (isClosed) {
            throw new SocketException("Socket closed");
        }
        if (isUnreachable) {
            isUnreachable = false;
            throw new PortUnreachableException();
        }
    }

    boolean acceptsPeer(Endpoint from) {
        return peer == null || peer.equals(from);
    }

    /** Ranks sockets that accept the same datagram. A connected socket comes first, followed by the socket with the more specific address. */
    int rank() {
        return peer != null ? 3 : binding.address.specificity();
    }

    /** @param data the datagram, or null if the sender reports that its port is unreachable */
    void receive(Endpoint from, byte @Nullable [] data) {
        if (data == null) {
            if (peer != null) {
                isUnreachable = true;
                onChange.run();
            }
        } else if (received.isEmpty() || receivedBytes + data.length <= binding.settings.receiveBufferBytes()) {
            received.add(new Datagram(from, data));
            receivedBytes += data.length;
            onChange.run();
        }
    }
}
