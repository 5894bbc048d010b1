package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.hook.NetCalls.GroupChange;
import dev.ariadne.sim.linux.abi.ControlMessage;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.TimeFormat;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code getsockopt} and {@code setsockopt} for one socket. */
@SuppressWarnings("ByteBufferBackingArray") // each struct has an array of its own
public final class SocketOptions {
    private static final int LINGER_BYTES = 8;
    private static final int TCP_INFO_BYTES = 104;
    private static final byte TCP_ESTABLISHED = 1;
    private static final byte TCP_CLOSE = 7;
    private static final byte TCP_LISTEN = 10;
    private static final String CONGESTION_CONTROL = "cubic";

    private final LinuxSocket socket;
    private final Map<Option, Integer> values = new TreeMap<>();
    private long receiveTimeoutNanos;
    private long sendTimeoutNanos;
    private int lingerSeconds;

    /** The name of the interface of SO_BINDTODEVICE, or an empty string. */
    private String device = "";

    SocketOptions(LinuxSocket socket) {
        this.socket = socket;
    }

    void inherit(SocketOptions listener) {
        values.putAll(listener.values);
        receiveTimeoutNanos = listener.receiveTimeoutNanos;
        sendTimeoutNanos = listener.sendTimeoutNanos;
        lingerSeconds = listener.lingerSeconds;
        device = listener.device;
    }

    public long timeoutNanos(boolean receives) {
        long nanos = receives ? receiveTimeoutNanos : sendTimeoutNanos;
        return nanos == 0 ? Clock.NEVER : nanos;
    }

    public int value(Option option) {
        return values.getOrDefault(option, option.initial);
    }

    public boolean isOn(Option option) {
        return value(option) != 0;
    }

    private boolean has(Option.Level level) {
        boolean isInternet = socket.family == LinuxSocket.AF_INET || socket.family == LinuxSocket.AF_INET6;
        return switch (level) {
            case SOCKET -> true;
            case IP -> isInternet;
            case IPV6 -> socket.family == LinuxSocket.AF_INET6;
            case TCP -> isInternet && socket.type == LinuxSocket.SOCK_STREAM;
            case UDP -> isInternet && socket.type == LinuxSocket.SOCK_DGRAM;
        };
    }

    /** Returns the name that Linux has for an option, or else its numbers. */
    public static String nameOf(int level, int number) {
        return Option.find(level, number)
                .map(Option::name)
                .or(() -> UnsimulatedOption.find(level, number).map(UnsimulatedOption::name))
                .orElse("the option " + number + " of the level " + level);
    }

    /** Returns null for an option that is not simulated. */
    private @Nullable Option find(int level, int number, boolean sets) throws IOException {
        boolean isUnknownOption =
                socket.family == LinuxSocket.AF_INET6 || (sets && socket.family != LinuxSocket.AF_UNIX);
        (isUnknownOption ? Errno.ENOPROTOOPT : Errno.EOPNOTSUPP)
                .unless(Stream.of(Option.Level.values()).anyMatch(each -> each.number == level && has(each)));
        return Option.find(level, number).orElse(null);
    }

    private static UnsimulatedOption unsimulated(int level, int number) throws IOException {
        return UnsimulatedOption.find(level, number).orElseThrow(Errno.ENOPROTOOPT::failure);
    }

    public void set(int level, int name, ByteBuffer struct) throws IOException {
        Option option = find(level, name, true);
        if (option == null) {
            unsimulated(level, name).set(struct);
            return;
        }
        switch (option) {
            case SO_TYPE, SO_ERROR, SO_PEERCRED, SO_ACCEPTCONN, SO_PROTOCOL, SO_DOMAIN, SO_SNDLOWAT, IP_MTU, TCP_INFO ->
                throw Errno.ENOPROTOOPT.failure();
            case SO_SNDBUFFORCE, SO_RCVBUFFORCE, SO_MARK -> throw Errno.EPERM.failure();
            case SO_BSDCOMPAT, TCP_THIN_DUPACK -> readInteger(option, struct);
            case IP_TRANSPARENT, IPV6_TRANSPARENT -> Errno.EPERM.unless(readInteger(option, struct) == 0);
            case IP_ADD_MEMBERSHIP, IP_ADD_SOURCE_MEMBERSHIP, IPV6_JOIN_GROUP ->
                multicast().change(GroupChange.JOIN, option, struct);
            case IP_DROP_MEMBERSHIP, IP_DROP_SOURCE_MEMBERSHIP, IPV6_LEAVE_GROUP ->
                multicast().change(GroupChange.LEAVE, option, struct);
            case IP_BLOCK_SOURCE -> multicast().change(GroupChange.BLOCK, option, struct);
            case IP_UNBLOCK_SOURCE -> multicast().change(GroupChange.UNBLOCK, option, struct);
            case IP_MULTICAST_IF, IPV6_MULTICAST_IF ->
                values.put(option, multicast().selectInterface(option, struct));
            case SO_BINDTODEVICE -> bindToDevice(Names.decode(struct.array()).split("\0", -1)[0]);
            case SO_TIMESTAMP, SO_TIMESTAMPNS -> {
                int number = readInteger(option, struct);
                values.remove(option == Option.SO_TIMESTAMP ? Option.SO_TIMESTAMPNS : Option.SO_TIMESTAMP);
                values.put(option, number == 0 ? 0 : 1);
            }
            case TCP_CONGESTION ->
                Errno.ENOENT.unless(Names.decode(struct.array()).startsWith(CONGESTION_CONTROL));
            case SO_RCVTIMEO -> receiveTimeoutNanos = timeout(struct);
            case SO_SNDTIMEO -> sendTimeoutNanos = timeout(struct);
            case SO_LINGER -> {
                Errno.EINVAL.unless(struct.capacity() >= LINGER_BYTES);
                values.put(option, struct.getInt() == 0 ? 0 : 1);
                lingerSeconds = struct.getInt();
                // Only the reset of a zero timeout is simulated, because a close must not block the kernel.
                socket.apply(StandardSocketOptions.SO_LINGER, isOn(option) && lingerSeconds == 0 ? 0 : -1);
            }
            case IP_OPTIONS -> {
                if (struct.capacity() > 0) {
                    throw new Unsupported("setsockopt with IP_OPTIONS");
                }
            }
            default -> setInteger(option, readInteger(option, struct));
        }
    }

    private static int readInteger(Option option, ByteBuffer struct) throws IOException {
        Errno.EINVAL.unless(struct.capacity() >= (option.level == Option.Level.IP ? 1 : 4));
        return struct.capacity() < 4 ? Byte.toUnsignedInt(struct.get()) : struct.getInt();
    }

    private Multicast multicast() throws IOException {
        Errno.EINVAL.unless(has(Option.Level.UDP));
        return ((NetworkSocket) socket).multicast();
    }

    private void bindToDevice(String name) throws IOException {
        Errno.ENODEV.unless(name.isEmpty() || NetworkInterfaces.NAMES.contains(name));
        Errno.EPERM.unless(device.isEmpty()); // only root may change the device
        device = name;
    }

    /** Ends the run if the socket is bound to an interface, and has traffic on the other one. The network would not drop that traffic. */
    void checkDevice(InetAddress peer) {
        if (!device.isEmpty() && device.equals(NetworkInterfaces.LOOPBACK) != peer.isLoopbackAddress()) {
            throw new Unsupported("setsockopt with SO_BINDTODEVICE for " + device
                    + " on a socket that communicates with " + peer.getHostAddress());
        }
    }

    /** Returns the control message of SO_TIMESTAMP or SO_TIMESTAMPNS. Packets have no time of arrival, so the caller passes the present time. */
    public Optional<ControlMessage> timestamp(long epochNanos) {
        Option option = isOn(Option.SO_TIMESTAMP) ? Option.SO_TIMESTAMP : Option.SO_TIMESTAMPNS;
        TimeFormat format = option == Option.SO_TIMESTAMP ? TimeFormat.TIMEVAL : TimeFormat.TIMESPEC;
        return isOn(option) && (socket.type == LinuxSocket.SOCK_DGRAM || has(Option.Level.TCP))
                ? Optional.of(new ControlMessage(ControlMessage.SOL_SOCKET, option.number, format.encode(epochNanos)))
                : Optional.empty();
    }

    private void setInteger(Option option, int number) throws IOException {
        SocketOption<?> ofNetwork = option.ofNetwork();
        boolean isBuffer = option == Option.SO_SNDBUF || option == Option.SO_RCVBUF;
        if (option == Option.SO_RCVLOWAT && number > 1) {
            throw new Unsupported("setsockopt with SO_RCVLOWAT");
        } else if (ofNetwork != null && ofNetwork.type() == Boolean.class) {
            socket.apply(ofNetwork, number != 0);
            values.put(option, number == 0 ? 0 : 1);
        } else if (ofNetwork != null && isBuffer) {
            int bytes = number < 0 ? UnixSocket.BUFFER_BYTES : Math.min(number, UnixSocket.BUFFER_BYTES);
            socket.apply(ofNetwork, bytes);
            values.put(option, 2 * Math.max(UnixSocket.BUFFER_MIN_BYTES, bytes)); // Linux doubles the size
        } else {
            if (ofNetwork != null) {
                Errno.EINVAL.unless(number >= 0);
                socket.apply(ofNetwork, number);
            }
            values.put(option, number);
        }
    }

    private static long timeout(ByteBuffer struct) throws IOException {
        Errno.EINVAL.unless(struct.capacity() >= TimeFormat.BYTES);
        return TimeFormat.TIMEVAL.get(struct);
    }

    public byte[] get(int level, int name) throws IOException {
        Option option = find(level, name, false);
        if (option == null) {
            return integer(unsimulated(level, name).get()).array();
        }
        ByteBuffer struct = switch (option) {
            case SO_TYPE -> integer(socket.type);
            case SO_DOMAIN -> integer(socket.family);
            case SO_PROTOCOL ->
                integer(
                        has(Option.Level.TCP)
                                ? Option.Level.TCP.number
                                : has(Option.Level.UDP) ? Option.Level.UDP.number : 0);
            case SO_ACCEPTCONN -> integer(socket.isListening ? 1 : 0);
            case SO_ERROR ->
                integer(Optional.ofNullable(socket.takeError())
                        .map(errno -> errno.number)
                        .orElse(0));
            case SO_PEERCRED -> ControlMessage.credentials(socket.peerProcess());
            case TCP_INFO -> Memory.struct(TCP_INFO_BYTES).put(tcpState());
            case SO_LINGER -> Memory.struct(LINGER_BYTES).putInt(value(option)).putInt(lingerSeconds);
            case SO_RCVTIMEO -> TimeFormat.TIMEVAL.encode(receiveTimeoutNanos);
            case SO_SNDTIMEO -> TimeFormat.TIMEVAL.encode(sendTimeoutNanos);
            case SO_SNDBUF, SO_RCVBUF ->
                integer(
                        socket.applied(Objects.requireNonNull(option.ofNetwork())) instanceof Integer half
                                ? 2 * half
                                : value(option));
            case IP_OPTIONS -> Memory.struct(0);
            case SO_BINDTODEVICE -> ByteBuffer.wrap(Names.encode(device.isEmpty() ? "" : device + "\0"));
            case TCP_CONGESTION -> Memory.struct(16).put(Names.encode(CONGESTION_CONTROL));
            default -> integer(value(option));
        };
        return struct.array();
    }

    private byte tcpState() {
        return socket.isListening
                ? TCP_LISTEN
                : (socket.events() & Description.HANG_UP) != 0 ? TCP_CLOSE : TCP_ESTABLISHED;
    }

    private static ByteBuffer integer(int value) {
        return Memory.struct(4).putInt(value);
    }
}
