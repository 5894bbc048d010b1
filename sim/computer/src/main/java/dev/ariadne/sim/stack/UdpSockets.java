package dev.ariadne.sim.stack;

import dev.ariadne.sim.stack.Memberships.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Holds the UDP sockets of a host, and decides which of them receive a packet. */
final class UdpSockets {
    private final NetworkStack stack;

    /** The sockets by port. The sockets of one port are in the order in which they were bound. */
    private final TreeMap<Integer, List<UdpSocket>> sockets = new TreeMap<>();

    private final TreeMap<Endpoint, Function<byte[], byte @Nullable []>> services = new TreeMap<>();

    UdpSockets(NetworkStack stack) {
        this.stack = stack;
    }

    void add(UdpSocket socket) {
        sockets.computeIfAbsent(socket.binding.port, port -> new ArrayList<>(1)).add(socket);
    }

    void remove(UdpSocket socket) {
        List<UdpSocket> ofPort = sockets.get(socket.binding.port);
        if (ofPort != null && ofPort.remove(socket) && ofPort.isEmpty()) {
            sockets.remove(socket.binding.port);
        }
    }

    /** Returns the local endpoints of the sockets that are not connected. */
    List<Endpoint> unconnected() {
        return sockets.values().stream()
                .flatMap(List::stream)
                .filter(socket -> !socket.isConnected())
                .map(UdpSocket::localEndpoint)
                .toList();
    }

    void serve(Endpoint at, Function<byte[], byte @Nullable []> service) {
        services.put(at, service);
    }

    /** Delivers a unicast packet. Returns false if no socket or service is bound to its destination. */
    boolean deliver(Endpoint from, Endpoint to, Packet p) {
        boolean isBound = false;
        boolean isBoundExactly = false;
        List<UdpSocket> best = new ArrayList<>(1);
        for (UdpSocket socket : sockets.getOrDefault(to.port(), List.of())) {
            IpAddress address = socket.localEndpoint().address();
            if (!address.covers(to.address())) {
                continue;
            }
            isBound = true;
            isBoundExactly |= !address.isWildcard();
            if (socket.acceptsPeer(from)
                    && (best.isEmpty() || socket.rank() >= best.get(0).rank())) {
                if (!best.isEmpty() && socket.rank() > best.get(0).rank()) {
                    best.clear();
                }
                best.add(socket);
            }
        }
        Function<byte[], byte @Nullable []> service = isBoundExactly ? null : services.get(to);
        if (service != null) {
            byte[] response = p.is(Packet.UDP) ? service.apply(p.data()) : null;
            if (response != null) {
                stack.send(to.address(), from.address(), Packet.single(Packet.UDP, to.port(), from.port(), response));
            }
            return true;
        }
        if (!best.isEmpty()) {
            UdpSocket newest = best.get(best.size() - 1);
            UdpSocket receiver = newest.binding.settings.reusePort() ? best.get(from.select(best.size())) : newest;
            receiver.receive(from, p.is(Packet.UNREACHABLE) ? null : p.data());
        }
        return isBound;
    }

    /** Delivers a copy of a broadcast or multicast packet to every socket that accepts it. */
    void deliverToAll(Endpoint from, Group group, Packet p) {
        for (UdpSocket socket : List.copyOf(sockets.getOrDefault(p.toPort(), List.of()))) {
            if (socket.localEndpoint().address().covers(group.address())
                    && socket.acceptsPeer(from)
                    && (group.address().isBroadcast() || socket.memberships().accepts(group, from.address()))) {
                socket.receive(from, p.data().clone());
            }
        }
    }
}
