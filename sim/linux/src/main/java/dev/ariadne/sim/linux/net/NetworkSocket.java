package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.linux.abi.ControlMessage;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.file.Caller;
import dev.ariadne.sim.linux.file.Message;
import dev.ariadne.sim.linux.net.ClientConnection.Addresses;
import dev.ariadne.sim.linux.tracer.Memory;
import dev.ariadne.sim.socket.SocketStatus;
import dev.ariadne.sim.socket.Sockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A TCP or UDP socket on the simulated network. */
@SuppressWarnings("ByteBufferBackingArray") // each struct has an array of its own
public final class NetworkSocket extends LinuxSocket {
    private static final byte[] IPV6_LOOPBACK =
            Memory.struct(16).put(15, (byte) 1).array();

    private static final int IPV4_ADDRESS_BYTES = 16;
    private static final int IPV6_ADDRESS_BYTES = 24;
    private static final int IPV6_PKTINFO = 50;
    private static final int IPV6_HOPLIMIT = 52;

    private enum State {
        UNCONNECTED,
        CONNECTING,

        /** The connection is established, and {@code connect} has not reported that yet. */
        ESTABLISHED,

        CONNECTED,
        FAILED
    }

    private final Sockets sockets;
    private final @Nullable ServicePort service;

    /** The options that were set, which a new attempt to connect applies again. */
    private final Map<SocketOption<?>, Object> appliedOptions = new LinkedHashMap<>();

    private int descriptor;
    private @Nullable InetSocketAddress boundAddress;
    private State state = State.UNCONNECTED;
    private @Nullable Errno error;

    /** Whether the program has seen the failure of the connection, which Linux reports only once. */
    private boolean isFailureReported;

    private boolean isBoundToIpv6Wildcard;
    private boolean isOutputShut;
    private boolean hasReadEnd;

    /** Data that MSG_PEEK has taken from the network. */
    private @Nullable Message peeked;

    private @Nullable Tap tap;

    /** The number of bytes that the tap has seen and that the program must send again, because the send buffer was full. */
    private int unsentBytes;

    public NetworkSocket(Sockets sockets, @Nullable ServicePort service, int family, int type) {
        this(sockets, service, family, type, sockets.socket(type == SOCK_STREAM, family == AF_INET6));
    }

    private NetworkSocket(Sockets sockets, @Nullable ServicePort service, int family, int type, int descriptor) {
        super(family, type);
        this.sockets = sockets;
        this.service = service;
        use(descriptor);
    }

    private void use(int newDescriptor) {
        descriptor = newDescriptor;
        sockets.configureBlocking(descriptor, false);
        sockets.onChange(descriptor, changes::signal);
    }

    /** Makes this socket unconnected again. The network's own sockets can connect only once. */
    private void reset() throws IOException {
        int failed = descriptor;
        use(sockets.socket(true, family == AF_INET6));
        appliedOptions.forEach((option, value) -> sockets.option(descriptor, option, value));
        state = State.UNCONNECTED;
        isFailureReported = false;
        sockets.close(failed); // notifies epoll sets, which then query the new descriptor
        if (boundAddress != null) {
            sockets.bind(descriptor, boundAddress.getAddress(), boundAddress.getPort());
        }
    }

    private static InetSocketAddress decode(byte[] address) throws IOException {
        ByteBuffer struct = ByteBuffer.wrap(address); // only the family has the byte order of the processor
        int family = Short.reverseBytes(struct.getShort());
        Errno.EAFNOSUPPORT.unless(family == AF_INET || family == AF_INET6);
        Errno.EINVAL.unless(address.length >= (family == AF_INET ? IPV4_ADDRESS_BYTES : IPV6_ADDRESS_BYTES));
        int port = Short.toUnsignedInt(struct.getShort());
        byte[] host = new byte[family == AF_INET ? 4 : 16];
        int flowLabelBytes = family == AF_INET ? 0 : 4;
        struct.get(struct.position() + flowLabelBytes, host);
        return new InetSocketAddress(InetAddress.getByAddress(host), port);
    }

    InetAddress loopback() {
        return sockets.loopback();
    }

    byte[] encode(InetSocketAddress address) {
        byte[] host = address.getAddress().getAddress();
        ByteBuffer struct = Memory.struct(family == AF_INET ? 16 : 28).putShort((short) family);
        struct.putShort(Short.reverseBytes((short) address.getPort()));
        if (address.getAddress().isAnyLocalAddress()) {
            return struct.array();
        } else if (family == AF_INET) {
            return struct.put(host).array();
        }
        return (host.length == 4 ? struct.putShort(18, (short) -1).put(20, host) : struct.put(8, host)).array();
    }

    @Override
    public void bind(Caller caller, ByteBuffer address) throws IOException {
        InetSocketAddress local = decode(address.array());
        (family == AF_INET ? Errno.EAFNOSUPPORT : Errno.EINVAL).unless(address.getShort(0) == family);
        Errno.EINVAL.unless(sockets.localAddress(descriptor).getPort() == 0);
        // The loopback address is a machine's only IPv6 address.
        boolean isIpv6Wildcard =
                options.isOn(Option.IPV6_V6ONLY) && local.getAddress().isAnyLocalAddress();
        try {
            sockets.bind(
                    descriptor,
                    isIpv6Wildcard ? InetAddress.getByAddress(IPV6_LOOPBACK) : local.getAddress(),
                    local.getPort());
        } catch (IOException e) {
            if (Errno.of(e) == Errno.EADDRNOTAVAIL && options.isOn(Option.IP_FREEBIND)) {
                throw new Unsupported("bind with IP_FREEBIND and the address of another machine");
            }
            throw e;
        }
        isBoundToIpv6Wildcard = isIpv6Wildcard;
        boundAddress = local;
    }

    @Override
    public void listen(Caller caller, int backlog) throws IOException {
        Errno.EOPNOTSUPP.unless(type == SOCK_STREAM);
        Errno.EINVAL.unless(state == State.UNCONNECTED);
        sockets.listen(descriptor, backlog);
        isListening = true;
        if (service != null && service.number == port() && (service.listener == null || service.listener.isClosed())) {
            service.listener = this;
        }
    }

    private int port() {
        return sockets.localAddress(descriptor).getPort();
    }

    private boolean hasDirectConnection() {
        return service != null && service.listener == this && !service.unaccepted.isEmpty();
    }

    public @Nullable Tap tap() {
        return tap;
    }

    @Override
    @Nullable
    public LinuxSocket accept() throws IOException {
        if (service != null && hasDirectConnection()) {
            return service.unaccepted.remove();
        }
        int accepted = sockets.accept(descriptor);
        if (accepted == NetCalls.UNAVAILABLE) {
            return null;
        }
        NetworkSocket socket = new NetworkSocket(sockets, null, family, type, accepted);
        socket.state = State.CONNECTED;
        socket.options.inherit(options);
        InetSocketAddress client = Objects.requireNonNull(sockets.remoteAddress(accepted));
        options.checkDevice(client.getAddress());
        if (service != null && service.number == port()) {
            socket.tap = service.taps.apply(new Addresses(client, sockets.localAddress(accepted)));
        }
        return socket;
    }

    @Override
    public boolean connect(Caller caller, ByteBuffer address) throws IOException {
        if (address.getShort(0) == AF_UNSPEC) {
            if (type == SOCK_STREAM) {
                throw new Unsupported("connect with AF_UNSPEC on a TCP socket");
            }
            sockets.disconnect(descriptor);
            state = State.UNCONNECTED;
            return true;
        } else if (type == SOCK_STREAM && state() != State.UNCONNECTED) {
            return reportConnection();
        }
        Errno.EISCONN.unless(!isListening);
        InetSocketAddress peer = decode(address.array());
        options.checkDevice(peer.getAddress());
        state = sockets.connect(descriptor, peer.getAddress(), peer.getPort()) ? State.CONNECTED : State.CONNECTING;
        return state == State.CONNECTED;
    }

    /** Implements a repeated {@code connect}. */
    private boolean reportConnection() throws IOException {
        if (state == State.FAILED) {
            Errno failure = Objects.requireNonNullElse(takeError(), Errno.ECONNABORTED);
            reset();
            throw failure.failure();
        }
        (state == State.CONNECTING ? Errno.EALREADY : Errno.EISCONN).unless(state == State.ESTABLISHED);
        state = State.CONNECTED;
        return true;
    }

    private State state() {
        if (state == State.CONNECTING) {
            try {
                state = sockets.finishConnect(descriptor) ? State.ESTABLISHED : state;
            } catch (IOException e) {
                state = State.FAILED;
                error = Errno.of(e);
            }
        }
        return state;
    }

    private boolean isConnected() {
        return state() == State.ESTABLISHED || state == State.CONNECTED;
    }

    @Override
    @Nullable
    Errno takeError() {
        if (state() != State.FAILED && (events() & ERROR) != 0) {
            // The network reports the kind of an error only to a transfer.
            try {
                if (type == SOCK_STREAM) {
                    sockets.write(descriptor, new byte[0]);
                } else {
                    receive(0, true);
                }
            } catch (IOException e) {
                error = Errno.of(e);
            }
        }
        Errno taken = error;
        error = null;
        isFailureReported |= taken != null && type == SOCK_STREAM;
        return taken;
    }

    @Override
    public byte[] localAddress() {
        InetSocketAddress local = sockets.localAddress(descriptor);
        return encode(isBoundToIpv6Wildcard && !isConnected() ? wildcard(local.getPort()) : local);
    }

    InetSocketAddress wildcard(int port) {
        return new InetSocketAddress(sockets.any(), port);
    }

    /** Returns the entries of {@link Sockets#status} as the program sees them. */
    List<SocketStatus> status() {
        return sockets.status(descriptor).stream()
                .map(entry -> new SocketStatus(
                        entry.state(),
                        isBoundToIpv6Wildcard && entry.remote() == null ? wildcard(port()) : entry.local(),
                        entry.remote(),
                        unread(entry),
                        entry.unacknowledged()))
                .toList();
    }

    /** Linux counts the peer's FIN as a byte until the program has read the end of the stream. */
    private int unread(SocketStatus entry) {
        boolean hasFin = entry.state() == SocketStatus.State.CLOSE_WAIT || entry.state() == SocketStatus.State.LAST_ACK;
        return entry.unread() + (peeked == null ? 0 : peeked.data().length) + (hasFin && !hasReadEnd ? 1 : 0);
    }

    @Override
    public byte[] peerAddress() throws IOException {
        Errno.ENOTCONN.unless(isConnected());
        return encode(Objects.requireNonNull(sockets.remoteAddress(descriptor)));
    }

    @Override
    public @Nullable Message receive(int most, boolean peeks) throws IOException {
        if (type == SOCK_DGRAM) {
            DatagramPacket packet = peeked == null ? sockets.receive(descriptor) : null;
            if (packet != null) {
                options.checkDevice(packet.getAddress());
            }
            Message message = packet == null
                    ? peeked
                    : Message.of(Arrays.copyOf(packet.getData(), packet.getLength()), encode((InetSocketAddress)
                            packet.getSocketAddress()));
            peeked = peeks ? message : null;
            return message;
        }
        byte[] data = peeked == null ? readStream(most) : peeked.data();
        if (data == null) {
            return null;
        } else if (peeked != null && data.length < most && sockets.available(descriptor) > 0) {
            byte[] more = Objects.requireNonNullElse(readStream(most - data.length), new byte[0]);
            data = ByteBuffer.allocate(data.length + more.length)
                    .put(data)
                    .put(more)
                    .array();
        }
        int count = Math.min(most, data.length);
        int consumed = peeks ? 0 : count;
        peeked = consumed == data.length ? null : Message.of(Arrays.copyOfRange(data, consumed, data.length));
        return Message.of(count == data.length ? data : Arrays.copyOf(data, count));
    }

    private byte @Nullable [] readStream(int most) throws IOException {
        try {
            byte[] data = sockets.read(descriptor, most);
            hasReadEnd |= data != null && data.length == 0 && most > 0;
            if (tap != null && data != null && data.length > 0) {
                tap.received(data);
            }
            return data;
        } catch (IOException e) {
            if (isFailureReported) {
                return new byte[0];
            }
            throw reported(e);
        }
    }

    private IOException reported(IOException failure) {
        if (state() != State.UNCONNECTED && (sockets.events(descriptor) & ERROR) != 0) {
            isFailureReported = true;
            error = null;
        }
        return failure;
    }

    @Override
    public List<ControlMessage> describe(Message received) throws IOException {
        List<ControlMessage> all = new ArrayList<>();
        if (type != SOCK_DGRAM) {
            return all;
        }
        InetAddress sender = decode(received.address()).getAddress();
        InetAddress bound = sockets.localAddress(descriptor).getAddress();
        InetAddress local =
                !bound.isAnyLocalAddress() ? bound : sender.isLoopbackAddress() ? sender : sockets.localHost();
        int device = local.isLoopbackAddress() ? NetCalls.LOOPBACK_INDEX : NetCalls.ETHERNET_INDEX;
        boolean isIpv4 = sender.getAddress().length == 4;
        int ipv6 = Option.Level.IPV6.number;
        if (isIpv4 && options.isOn(Option.IP_PKTINFO)) {
            ByteBuffer info =
                    Memory.struct(12).putInt(device).put(local.getAddress()).put(local.getAddress());
            all.add(new ControlMessage(Option.Level.IP.number, Option.IP_PKTINFO.number, info));
        }
        if (isIpv4 && options.isOn(Option.IP_RECVTTL)) {
            all.add(ControlMessage.ofInteger(Option.Level.IP.number, Option.IP_TTL.number, Option.IP_TTL.initial));
        }
        if (isIpv4 && options.isOn(Option.IP_RECVTOS)) {
            all.add(new ControlMessage(Option.Level.IP.number, Option.IP_TOS.number, Memory.struct(1)));
        }
        if (options.isOn(Option.IPV6_RECVPKTINFO)) {
            ByteBuffer info = Memory.struct(20)
                    .put(encode(new InetSocketAddress(local, 0)), 8, 16)
                    .putInt(device);
            all.add(new ControlMessage(ipv6, IPV6_PKTINFO, info));
        }
        if (!isIpv4 && options.isOn(Option.IPV6_RECVHOPLIMIT)) {
            all.add(ControlMessage.ofInteger(ipv6, IPV6_HOPLIMIT, Option.IPV6_UNICAST_HOPS.initial));
        }
        if (!isIpv4 && options.isOn(Option.IPV6_RECVTCLASS)) {
            all.add(ControlMessage.ofInteger(ipv6, Option.IPV6_TCLASS.number, Option.IPV6_TCLASS.initial));
        }
        return all;
    }

    Multicast multicast() {
        return new Multicast(sockets, descriptor);
    }

    /** The network chooses the source address, and has no fields for hop limits and traffic classes. */
    @Override
    public void checkControl(ControlMessage control) throws IOException {
        super.checkControl(control);
        boolean isIp = control.level() == Option.Level.IP.number;
        boolean isIpv6 = control.level() == Option.Level.IPV6.number && family == AF_INET6;
        boolean isSource = control.type() == (isIp ? Option.IP_PKTINFO.number : IPV6_PKTINFO);
        if (type == SOCK_DGRAM && (((isIp || isIpv6) && !isSource) || control.level() == Option.Level.UDP.number)) {
            throw new Unsupported(
                    "sendmsg with the control message " + control.type() + " of the level " + control.level());
        }
    }

    @Override
    public int send(Caller caller, Message message) throws IOException {
        byte[] data = message.data();
        if (type == SOCK_DGRAM) {
            Errno.EPIPE.unless(!isOutputShut);
            InetSocketAddress receiver = message.address().length == 0 ? null : decode(message.address());
            if (receiver != null) {
                options.checkDevice(receiver.getAddress());
            }
            sockets.send(descriptor, data, receiver);
            return data.length;
        }
        try {
            if (tap != null && data.length > unsentBytes) {
                if (!tap.sends(Arrays.copyOfRange(data, unsentBytes, data.length))) {
                    sockets.injectReset(descriptor);
                }
                unsentBytes = data.length;
            }
            int count = sockets.write(descriptor, data);
            unsentBytes = Math.max(0, unsentBytes - count);
            return count == 0 && data.length > 0 ? -1 : count;
        } catch (IOException e) {
            throw isFailureReported ? Errno.EPIPE.failure() : reported(e);
        }
    }

    @Override
    public void shutdown(boolean input, boolean output) throws IOException {
        if (isListening && input) {
            sockets.release(descriptor); // wakes the threads that wait in accept
            isListening = false;
        } else if (!isListening) {
            Errno.ENOTCONN.unless(isConnected());
            isOutputShut |= output;
            if (type == SOCK_STREAM) {
                sockets.shutdown(descriptor, input, output);
            }
        }
    }

    @Override
    @Nullable
    Object applied(SocketOption<?> option) {
        return sockets.option(descriptor, option);
    }

    @Override
    public void apply(SocketOption<?> option, Object value) throws IOException {
        try {
            sockets.option(descriptor, option, value);
            appliedOptions.put(option, value);
        } catch (UncheckedIOException | IllegalArgumentException e) {
            throw Errno.EINVAL.failure();
        }
    }

    @Override
    public int events() {
        int events = sockets.events(descriptor) | (peeked != null || hasDirectConnection() ? IN : 0);
        boolean isShutBothWays = isOutputShut && (events & PEER_FINISHED) != 0;
        return (isFailureReported ? events & ~ERROR : events) | (isShutBothWays ? HANG_UP : 0);
    }

    @Override
    public int available() {
        return sockets.available(descriptor) + (peeked == null ? 0 : peeked.data().length);
    }

    @Override
    public void close() throws IOException {
        sockets.close(descriptor);
    }
}
