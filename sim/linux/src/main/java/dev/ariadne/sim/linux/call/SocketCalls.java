package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.net.LinuxSocket;
import dev.ariadne.sim.linux.net.NetlinkSocket;
import dev.ariadne.sim.linux.net.NetworkInterfaces;
import dev.ariadne.sim.linux.net.NetworkSocket;
import dev.ariadne.sim.linux.net.UnixSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The system calls that create, connect and configure sockets. */
final class SocketCalls {
    static final int TYPE_BITS = 0xf;
    private static final int IPPROTO_TCP = 6;
    private static final int IPPROTO_UDP = 17;
    private static final int SHUT_RD = 0;
    private static final int SHUT_WR = 1;
    private static final int SHUT_RDWR = 2;
    private static final int ADDRESS_BYTES_MAX = 128;

    /** The requests from this one on concern a network interface. */
    private static final int FIRST_INTERFACE_REQUEST = 0x8910;

    private SocketCalls() {}

    static void addTo(SyscallTable table) {
        table.add(
                "socket",
                (call, family, type, protocol) -> call.install(create(call, family, type, protocol), type.integer()));
        table.add("socketpair", (call, family, type, protocol, descriptors) -> {
            if (!(call.hold(create(call, family, type, protocol)) instanceof UnixSocket first)) {
                throw Errno.EOPNOTSUPP.failure();
            }
            return call.installPair(first, first.pair(call.process), type.integer(), descriptors);
        });
        table.add("bind", (call, descriptor, address, length) -> {
            socket(descriptor).bind(call.process, readAddress(address, length.integer()));
            return 0;
        });
        table.add("listen", (call, descriptor, backlog) -> {
            socket(descriptor).listen(call.process, backlog.integer());
            return 0;
        });
        table.add("shutdown", (call, descriptor, how) -> {
            LinuxSocket socket = socket(descriptor);
            Errno.EINVAL.unless(how.integer() >= SHUT_RD && how.integer() <= SHUT_RDWR);
            socket.shutdown(how.integer() != SHUT_WR, how.integer() != SHUT_RD);
            return 0;
        });
        table.add("connect", SocketCalls::connect);
        table.add(
                "accept", (call, descriptor, address, length) -> accept(call, descriptor, address, length, call.of(0)));
        table.add("accept4", SocketCalls::accept);
        table.add(
                "getsockname",
                (call, descriptor, address, length) ->
                        storeAddress(call, address, length, socket(descriptor).localAddress()));
        table.add(
                "getpeername",
                (call, descriptor, address, length) ->
                        storeAddress(call, address, length, socket(descriptor).peerAddress()));
        table.add("getsockopt", (call, descriptor, level, name, value, length) -> {
            byte[] result = socket(descriptor).options.get(level.integer(), name.integer());
            return length.storeInt(
                    Buffers.single(call, value.word(), length.readInt()).scatter(0, result));
        });
        table.add("setsockopt", (call, descriptor, level, name, value, length) -> {
            socket(descriptor).options.set(level.integer(), name.integer(), value.read(length.integer()));
            return 0;
        });
    }

    static LinuxSocket socket(Argument descriptor) throws IOException {
        return descriptor.file(LinuxSocket.class, Errno.ENOTSOCK);
    }

    private static LinuxSocket create(Call call, Argument family, Argument typeAndFlags, Argument protocol)
            throws IOException {
        int type = typeAndFlags.flags(TYPE_BITS | DescriptorCalls.CREATION_FLAGS) & TYPE_BITS;
        boolean isStream = type == LinuxSocket.SOCK_STREAM;
        boolean isDatagram = type == LinuxSocket.SOCK_DGRAM;
        return switch (family.integer()) {
            case LinuxSocket.AF_UNIX -> {
                Errno.EPROTONOSUPPORT.unless(protocol.integer() == 0 || protocol.integer() == LinuxSocket.AF_UNIX);
                Errno.ESOCKTNOSUPPORT.unless(isStream || isDatagram || type == LinuxSocket.SOCK_SEQPACKET);
                yield new UnixSocket(call.kernel.unixNames, type);
            }
            case LinuxSocket.AF_INET, LinuxSocket.AF_INET6 -> {
                (type == LinuxSocket.SOCK_RAW ? Errno.EPERM : Errno.ESOCKTNOSUPPORT).unless(isStream || isDatagram);
                Errno.EPROTONOSUPPORT.unless(
                        protocol.integer() == 0 || protocol.integer() == (isStream ? IPPROTO_TCP : IPPROTO_UDP));
                yield new NetworkSocket(call.kernel.sockets, call.kernel.service, family.integer(), type);
            }
            case LinuxSocket.AF_NETLINK -> {
                Errno.ESOCKTNOSUPPORT.unless(isDatagram || type == LinuxSocket.SOCK_RAW);
                yield new NetlinkSocket(call.kernel.interfaces, type, protocol.integer(), call.process);
            }
            default -> throw Errno.EAFNOSUPPORT.failure();
        };
    }

    static ByteBuffer readAddress(Argument address, int length) throws IOException {
        Errno.EINVAL.unless(length >= 2 && length <= ADDRESS_BYTES_MAX);
        return address.read(length);
    }

    private static long connect(Call call, Argument descriptor, Argument address, Argument length) throws IOException {
        LinuxSocket socket = socket(descriptor);
        ByteBuffer target = readAddress(address, length.integer());
        boolean isConnected = TransferCalls.retry(call, socket, Description.OUT, true, () -> {
            try {
                return socket.connect(call.process, target);
            } catch (Errno.Failure failure) {
                if (failure.errno != Errno.EAGAIN) {
                    throw failure;
                }
                return null;
            }
        });
        if (!isConnected) {
            long timeout = socket.timeoutNanos(Description.OUT);
            Errno.EINPROGRESS.unless(socket.isBlocking()
                    && call.task.await(
                            () -> (socket.events() & Description.OUT) != 0,
                            call.kernel.clock.after(timeout),
                            Errno.EINTR,
                            List.of(socket.changes)));
            socket.connect(call.process, target); // reports the result
        }
        return 0;
    }

    private static long accept(Call call, Argument descriptor, Argument address, Argument length, Argument flags)
            throws IOException {
        int known = flags.flags(DescriptorCalls.CREATION_FLAGS);
        LinuxSocket listener = socket(descriptor);
        Errno.EOPNOTSUPP.unless(listener.type != LinuxSocket.SOCK_DGRAM);
        call.process.descriptors.checkFree(1); // the connection stays in the queue
        LinuxSocket accepted = call.hold(TransferCalls.retry(call, listener, Description.IN, true, () -> {
            Errno.EINVAL.unless(listener.isListening);
            return listener.accept();
        }));
        storeAddress(call, address, length, accepted.peerAddress());
        return call.install(accepted, known);
    }

    /** Writes as much of an address as fits, and replaces the capacity by the full length. */
    static long storeAddress(Call call, Argument buffer, Argument capacity, byte[] address) throws IOException {
        if (!buffer.isNull()) {
            Buffers.single(call, buffer.word(), capacity.readInt()).scatter(0, address);
            capacity.storeInt(address.length);
        }
        return 0;
    }

    /** Implements the requests of {@code ioctl} that only sockets have. */
    static void control(Call call, int request, Argument struct) throws IOException {
        NetworkInterfaces interfaces = call.kernel.interfaces;
        if (request < FIRST_INTERFACE_REQUEST) {
            throw new Unsupported("ioctl with the request 0x" + Integer.toHexString(request));
        } else if (request == NetworkInterfaces.SIOCGIFCONF) {
            // A struct ifconf holds the capacity and the address of an array.
            Argument array = call.of(struct.plus(8).readLong());
            ByteBuffer all = interfaces.addresses();
            int capacity =
                    Math.max(0, struct.readInt()) / NetworkInterfaces.REQUEST_BYTES * NetworkInterfaces.REQUEST_BYTES;
            struct.storeInt(
                    array.isNull()
                            ? all.capacity()
                            : array.storeFilled(all.position(Math.min(capacity, all.capacity()))));
        } else {
            struct.store(interfaces.query(request, struct.read(NetworkInterfaces.REQUEST_BYTES)));
        }
    }
}
