package dev.ariadne.sim.stack;

import java.net.InetSocketAddress;
import org.jetbrains.annotations.ApiStatus.Internal;

/** An IP address and a port. Unlike a {@link HostPort}, an endpoint distinguishes the addresses of one host. */
@Internal
public record Endpoint(IpAddress address, int port) implements Comparable<Endpoint> {
    public InetSocketAddress toSocketAddress() {
        return new InetSocketAddress(address.toInetAddress(), port);
    }

    /** Selects one of the given number of sockets that share a port. The same endpoint always selects the same socket. */
    int select(int sockets) {
        long hash = (31 * address.low() + port) * 0x9e37_79b9_7f4a_7c15L;
        return (int) (((hash >>> 32) * sockets) >>> 32);
    }

    @Override
    public int compareTo(Endpoint other) {
        int order = address.compareTo(other.address);
        return order != 0 ? order : Integer.compare(port, other.port);
    }
}
