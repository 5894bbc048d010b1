package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.socket.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes the multicast options of a UDP socket, and applies them to its descriptor on the simulated network. */
record Multicast(Sockets sockets, int descriptor) {
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;

    /** The size of a {@code struct ip_mreqn}, which holds a group, the address of an interface, and the index of an interface. */
    private static final int INDEXED_REQUEST_BYTES = 12;

    /** Changes a membership. Each kind of request starts with the group and the interface. */
    void change(NetCalls.GroupChange change, Option option, ByteBuffer request) throws IOException {
        switch (option) {
            case IPV6_JOIN_GROUP, IPV6_LEAVE_GROUP -> {
                Errno.EINVAL.unless(request.capacity() >= IPV6_BYTES + 4);
                change(change, address(request, 0, IPV6_BYTES), withIndex(request.getInt(IPV6_BYTES)), null);
            }
            case IP_ADD_MEMBERSHIP, IP_DROP_MEMBERSHIP ->
                change(change, address(request, 0, IPV4_BYTES), interfaceOf(request), null);
            default ->
                change(
                        change,
                        address(request, 0, IPV4_BYTES),
                        withAddress(address(request, IPV4_BYTES, IPV4_BYTES)),
                        address(request, 2 * IPV4_BYTES, IPV4_BYTES));
        }
    }

    private void change(NetCalls.GroupChange change, InetAddress group, int index, @Nullable InetAddress source)
            throws IOException {
        Errno.EINVAL.unless(group.isMulticastAddress());
        sockets.changeGroup(descriptor, change, group, index, source);
    }

    /** Selects the interface of outgoing multicasts, and returns the value that {@code getsockopt} reports from then on. */
    int selectInterface(Option option, ByteBuffer request) throws IOException {
        Errno.EINVAL.unless(request.capacity() >= 4);
        if (option == Option.IPV6_MULTICAST_IF) {
            sockets.multicastInterface(descriptor, withIndex(request.getInt(0)));
            return request.getInt(0);
        }
        boolean isAddress = request.capacity() < 2 * IPV4_BYTES;
        InetAddress local = address(request, isAddress ? 0 : IPV4_BYTES, IPV4_BYTES);
        Errno.EADDRNOTAVAIL.unless(isLocal(local));
        sockets.multicastInterface(descriptor, isAddress ? withAddress(local) : interfaceOf(request));
        return request.getInt(isAddress ? 0 : IPV4_BYTES);
    }

    /** Returns the interface of a {@code struct ip_mreq} or {@code struct ip_mreqn}. */
    private int interfaceOf(ByteBuffer request) throws IOException {
        int index = request.capacity() < INDEXED_REQUEST_BYTES ? 0 : request.getInt(2 * IPV4_BYTES);
        return index != 0 ? withIndex(index) : withAddress(address(request, IPV4_BYTES, IPV4_BYTES));
    }

    private static int withIndex(int index) throws IOException {
        Errno.ENODEV.unless(index == 0 || index == NetCalls.LOOPBACK_INDEX || index == NetCalls.ETHERNET_INDEX);
        return index == 0 ? NetCalls.ETHERNET_INDEX : index;
    }

    private int withAddress(InetAddress local) throws IOException {
        Errno.ENODEV.unless(isLocal(local));
        return local.isLoopbackAddress() ? NetCalls.LOOPBACK_INDEX : NetCalls.ETHERNET_INDEX;
    }

    private boolean isLocal(InetAddress address) {
        return address.isAnyLocalAddress() || address.isLoopbackAddress() || address.equals(sockets.localHost());
    }

    private static InetAddress address(ByteBuffer request, int offset, int length) throws IOException {
        Errno.EINVAL.unless(request.capacity() >= offset + length);
        byte[] bytes = new byte[length];
        request.get(offset, bytes);
        return InetAddress.getByAddress(bytes);
    }
}
