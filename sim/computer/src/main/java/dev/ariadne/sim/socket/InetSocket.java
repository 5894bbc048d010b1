package dev.ariadne.sim.socket;

import dev.ariadne.sim.stack.Endpoint;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.stack.NetworkStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A TCP or UDP socket. An IPv6 socket also handles IPv4 traffic. */
abstract class InetSocket extends SocketDescriptor {
    final NetworkStack stack;
    final Traffic traffic;
    final boolean isIpv6;

    /** The bound address, which is a wildcard until the socket is bound. */
    IpAddress bound;

    /** The peer; null if the socket is neither connected nor connecting. */
    @Nullable
    InetSocketAddress remote;

    InetSocket(NetworkStack stack, Traffic traffic, boolean isTcp, boolean isIpv6) {
        super(isTcp);
        this.stack = stack;
        this.traffic = traffic;
        this.isIpv6 = isIpv6;
        bound = isIpv6 ? IpAddress.ANY : IpAddress.ANY_IPV4;
    }

    final void bind(InetAddress address, int port) throws IOException {
        IpAddress wanted = ofFamily(address);
        IpAddress local = wanted.isWildcard() ? bound : wanted;
        bind(new Endpoint(local, port));
        bound = local;
    }

    abstract void bind(Endpoint local) throws IOException;

    /** Starts to connect. Returns whether the socket is already connected. */
    abstract boolean connect(InetAddress address, int port) throws IOException;

    /** Returns the local address and port. The port is 0 until the socket is bound. */
    abstract Endpoint local();

    /** See {@link Sockets#status}. */
    abstract List<SocketStatus> status();

    /** Returns the address to which packets for the given address go. A wildcard stands for the loopback address. */
    final IpAddress destination(InetAddress address) throws SocketException {
        IpAddress to = ofFamily(address);
        return !to.isWildcard() ? to : to.isIpv4() ? IpAddress.LOOPBACK_IPV4 : IpAddress.LOOPBACK_IPV6;
    }

    private IpAddress ofFamily(InetAddress address) throws SocketException {
        IpAddress converted = IpAddress.of(address);
        if (!isIpv6 && !converted.isIpv4()) {
            throw new SocketException("Protocol family unavailable");
        }
        return converted;
    }
}
