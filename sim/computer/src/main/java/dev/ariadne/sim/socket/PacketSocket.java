package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.hook.NetCalls.GroupChange;
import dev.ariadne.sim.stack.Datagram;
import dev.ariadne.sim.stack.Endpoint;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.stack.Memberships;
import dev.ariadne.sim.stack.Memberships.Group;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.UdpSocket;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A UDP socket. */
final class PacketSocket extends InetSocket {
    /** A program can join groups before it binds the socket. */
    private final Memberships memberships = new Memberships();

    private @Nullable UdpSocket socket;

    /** The index of the interface on which multicasts are sent, or 0 for the default. */
    int multicastInterface;

    PacketSocket(NetworkStack stack, Traffic traffic, boolean isIpv6) {
        super(stack, traffic, false, isIpv6);
    }

    @Override
    void bind(Endpoint local) throws IOException {
        socket = stack.bindUdp(local, options.settings());
        socket.memberships(memberships);
        socket.onChange(this::changed);
    }

    private UdpSocket boundSocket() throws IOException {
        if (socket == null) {
            bind(new Endpoint(bound, 0));
        }
        return Objects.requireNonNull(socket);
    }

    @Override
    Endpoint local() {
        return socket == null ? new Endpoint(bound, 0) : socket.localEndpoint();
    }

    @Override
    List<SocketStatus> status() {
        SocketStatus.State state = remote == null ? SocketStatus.State.CLOSE : SocketStatus.State.ESTABLISHED;
        return socket == null
                ? List.of()
                : List.of(new SocketStatus(state, local().toSocketAddress(), remote, available(), 0));
    }

    @Override
    boolean connect(InetAddress address, int port) throws IOException {
        boundSocket().connectTo(new Endpoint(route(address), port));
        remote = new InetSocketAddress(address, port);
        return true;
    }

    void disconnect() throws IOException {
        boundSocket().connectTo(null);
        remote = null;
    }

    /** Returns the destination for an address, or throws if this socket cannot send to it. */
    private IpAddress route(InetAddress address) throws SocketException {
        IpAddress to = destination(address);
        if (to.isBroadcast() && !options.isOn("SO_BROADCAST")) {
            throw new BindException("Permission denied");
        } else if (!to.isBroadcast() && !to.isMulticast()) {
            stack.checkRoute(bound, to);
        } else if (!to.isIpv4() && !usesLoopback(to)) {
            throw new SocketException("Network is unreachable"); // eth0 has no IPv6 address
        }
        return to;
    }

    private boolean usesLoopback(IpAddress group) {
        return group.isLoopback()
                || bound.isLoopback()
                || (group.isMulticast() && multicastInterface == NetCalls.LOOPBACK_INDEX);
    }

    void send(byte[] data, @Nullable InetSocketAddress to) throws IOException {
        InetSocketAddress receiver = to == null ? remote : to;
        if (receiver == null) {
            throw new IOException("Destination address required");
        } else if (receiver.getPort() == 0) {
            throw new SocketException("Invalid argument");
        }
        IpAddress address = route(receiver.getAddress());
        if (address.isBroadcast() || address.isMulticast()) {
            Group group = new Group(address, usesLoopback(address));
            boolean toThisHost = address.isBroadcast() || group.onLoopback() || options.isOn("IP_MULTICAST_LOOP");
            boolean toOtherHosts = address.isBroadcast() || options.number("IP_MULTICAST_TTL") > 0;
            boundSocket().sendToGroup(group, receiver.getPort(), data, toThisHost, toOtherHosts);
        } else {
            boundSocket().sendTo(new Endpoint(address, receiver.getPort()), data);
        }
        traffic.datagramSent(new Endpoint(address, receiver.getPort()), data);
    }

    void changeGroup(GroupChange change, InetAddress address, int index, @Nullable InetAddress source)
            throws IOException {
        Group group = new Group(IpAddress.of(address), index == NetCalls.LOOPBACK_INDEX);
        IpAddress sender = source == null ? null : IpAddress.of(source);
        switch (change) {
            case JOIN -> memberships.join(group, sender);
            case LEAVE -> memberships.leave(group, sender);
            case BLOCK -> memberships.block(group, Objects.requireNonNull(sender), true);
            case UNBLOCK -> memberships.block(group, Objects.requireNonNull(sender), false);
        }
    }

    @Nullable
    DatagramPacket receive() throws IOException {
        Datagram next = boundSocket().receive();
        if (next == null) {
            return null;
        }
        traffic.datagramReceived(next.source(), next.data());
        return new DatagramPacket(next.data(), next.data().length, next.source().toSocketAddress());
    }

    @Override
    byte @Nullable [] read(int most) throws IOException {
        DatagramPacket next = receive();
        return next == null ? null : Arrays.copyOf(next.getData(), Math.min(most, next.getLength()));
    }

    @Override
    int write(byte[] data) throws IOException {
        send(data, null);
        return data.length;
    }

    @Override
    int available() {
        return socket == null ? 0 : socket.available();
    }

    @Override
    int ready() {
        return socket != null && socket.isReadable() ? NetCalls.IN | NetCalls.OUT : NetCalls.OUT;
    }

    @Override
    void optionChanged(String name) {
        if (socket != null) {
            socket.configure(options.settings());
        }
    }

    @Override
    void close() {
        if (socket != null) {
            socket.close();
        }
    }
}
