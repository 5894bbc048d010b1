package dev.ariadne.sim.linux.net;

import java.net.SocketOption;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The socket options that a program may use. {@link UnsimulatedOption} has the other options of Linux. */
enum Option {
    // The state of a socket, which cannot be set.
    SO_TYPE(Level.SOCKET, 3),
    SO_ERROR(Level.SOCKET, 4),
    SO_PEERCRED(Level.SOCKET, 17),
    SO_ACCEPTCONN(Level.SOCKET, 30),
    SO_PROTOCOL(Level.SOCKET, 38),
    SO_DOMAIN(Level.SOCKET, 39),
    SO_SNDLOWAT(Level.SOCKET, 19, 1),
    IP_MTU(Level.IP, 14, NetworkInterfaces.MTU),
    TCP_INFO(Level.TCP, 11),

    // The options that only root may set.
    SO_SNDBUFFORCE(Level.SOCKET, 32),
    SO_RCVBUFFORCE(Level.SOCKET, 33),
    SO_MARK(Level.SOCKET, 36),
    IP_TRANSPARENT(Level.IP, 19),
    IPV6_TRANSPARENT(Level.IPV6, 75),

    // The options that the simulated network implements.
    SO_REUSEADDR(Level.SOCKET, 2, Boolean.class, 0),
    SO_BROADCAST(Level.SOCKET, 6, Boolean.class, 0),
    SO_SNDBUF(Level.SOCKET, 7, Integer.class, UnixSocket.BUFFER_BYTES),
    SO_RCVBUF(Level.SOCKET, 8, Integer.class, UnixSocket.BUFFER_BYTES),
    SO_KEEPALIVE(Level.SOCKET, 9, Boolean.class, 0),
    SO_OOBINLINE(Level.SOCKET, 10, Boolean.class, 0),
    SO_REUSEPORT(Level.SOCKET, 15, Boolean.class, 0),
    TCP_NODELAY(Level.TCP, 1, Boolean.class, 0),
    TCP_KEEPIDLE(Level.TCP, 4, Integer.class, 7200),
    TCP_KEEPINTERVAL(Level.TCP, 5, Integer.class, 75),
    TCP_KEEPCOUNT(Level.TCP, 6, Integer.class, 9),
    TCP_QUICKACK(Level.TCP, 12, Boolean.class, 1),
    TCP_USER_TIMEOUT(Level.TCP, 18, Integer.class, 0),
    IP_MULTICAST_TTL(Level.IP, 33, Integer.class, 1),
    IP_MULTICAST_LOOP(Level.IP, 34, Boolean.class, 1),

    // The options that this package implements.
    SO_LINGER(Level.SOCKET, 13),
    SO_PASSCRED(Level.SOCKET, 16),
    SO_RCVLOWAT(Level.SOCKET, 18, 1),
    SO_RCVTIMEO(Level.SOCKET, 20),
    SO_SNDTIMEO(Level.SOCKET, 21),
    SO_BINDTODEVICE(Level.SOCKET, 25),
    SO_TIMESTAMP(Level.SOCKET, 29),
    SO_TIMESTAMPNS(Level.SOCKET, 35),
    IP_OPTIONS(Level.IP, 4),
    IP_PKTINFO(Level.IP, 8),
    IP_RECVTTL(Level.IP, 12),
    IP_RECVTOS(Level.IP, 13),
    IP_FREEBIND(Level.IP, 15),
    IP_MULTICAST_IF(Level.IP, 32),
    IP_ADD_MEMBERSHIP(Level.IP, 35),
    IP_DROP_MEMBERSHIP(Level.IP, 36),
    IP_UNBLOCK_SOURCE(Level.IP, 37),
    IP_BLOCK_SOURCE(Level.IP, 38),
    IP_ADD_SOURCE_MEMBERSHIP(Level.IP, 39),
    IP_DROP_SOURCE_MEMBERSHIP(Level.IP, 40),
    IPV6_MULTICAST_IF(Level.IPV6, 17),
    IPV6_JOIN_GROUP(Level.IPV6, 20),
    IPV6_LEAVE_GROUP(Level.IPV6, 21),
    IPV6_V6ONLY(Level.IPV6, 26),
    IPV6_RECVPKTINFO(Level.IPV6, 49),
    IPV6_RECVHOPLIMIT(Level.IPV6, 51),
    IPV6_RECVTCLASS(Level.IPV6, 66),

    // The options that Linux itself ignores.
    SO_BSDCOMPAT(Level.SOCKET, 14),
    TCP_THIN_DUPACK(Level.TCP, 17),

    // The options that request security labels and IP options, which no simulated packet has.
    SO_PASSSEC(Level.SOCKET, 34),
    IP_RECVOPTS(Level.IP, 6),
    IP_RETOPTS(Level.IP, 7),
    IP_PASSSEC(Level.IP, 18),
    IPV6_RECVHOPOPTS(Level.IPV6, 53),
    IPV6_RECVRTHDR(Level.IPV6, 56),
    IPV6_RECVDSTOPTS(Level.IPV6, 58),
    IPV6_RECVPATHMTU(Level.IPV6, 60),

    // The options that only concern routers, IPv6 multicast, or the sizes and timing of packets. They are stored, and
    // have no effect.
    SO_DEBUG(Level.SOCKET, 1),
    SO_DONTROUTE(Level.SOCKET, 5),
    SO_NO_CHECK(Level.SOCKET, 11),
    SO_PRIORITY(Level.SOCKET, 12),
    IP_TOS(Level.IP, 1),
    IP_TTL(Level.IP, 2, 64),
    IP_MTU_DISCOVER(Level.IP, 10, 1),
    IP_RECVERR(Level.IP, 11),
    IP_BIND_ADDRESS_NO_PORT(Level.IP, 24),
    TCP_MAXSEG(Level.TCP, 2, 1448),
    TCP_CORK(Level.TCP, 3),
    TCP_LINGER2(Level.TCP, 8, 60),
    TCP_DEFER_ACCEPT(Level.TCP, 9),
    TCP_WINDOW_CLAMP(Level.TCP, 10),
    TCP_CONGESTION(Level.TCP, 13),
    TCP_THIN_LINEAR_TIMEOUTS(Level.TCP, 16),
    TCP_FASTOPEN(Level.TCP, 23),
    TCP_NOTSENT_LOWAT(Level.TCP, 25),
    IPV6_UNICAST_HOPS(Level.IPV6, 16, 64),
    IPV6_MULTICAST_HOPS(Level.IPV6, 18, 1),
    IPV6_MULTICAST_LOOP(Level.IPV6, 19, 1),
    IPV6_MTU_DISCOVER(Level.IPV6, 23, 1),
    IPV6_MTU(Level.IPV6, 24, NetworkInterfaces.MTU),
    IPV6_RECVERR(Level.IPV6, 25),
    IPV6_MULTICAST_ALL(Level.IPV6, 29, 1),
    IPV6_DONTFRAG(Level.IPV6, 62),
    IPV6_TCLASS(Level.IPV6, 67);

    /** The protocols that have options. */
    enum Level {
        SOCKET(1),
        IP(0),
        TCP(6),
        UDP(17),
        IPV6(41);

        final int number;

        Level(int number) {
            this.number = number;
        }
    }

    /** An option of the simulated network, which knows its options by name. */
    private record Named<T>(String name, Class<T> type) implements SocketOption<T> {}

    final Level level;
    final int number;
    final int initial;
    private final @Nullable Class<?> networkType;

    Option(Level level, int number) {
        this(level, number, 0);
    }

    Option(Level level, int number, int initial) {
        this(level, number, null, initial);
    }

    Option(Level level, int number, @Nullable Class<?> networkType, int initial) {
        this.level = level;
        this.number = number;
        this.networkType = networkType;
        this.initial = initial;
    }

    static Optional<Option> find(int level, int number) {
        return Stream.of(values())
                .filter(option -> option.level.number == level && option.number == number)
                .findFirst();
    }

    /** Returns the option of the simulated network that implements this one, or null. */
    @Nullable
    SocketOption<?> ofNetwork() {
        return networkType == null ? null : new Named<>(name(), networkType);
    }
}
