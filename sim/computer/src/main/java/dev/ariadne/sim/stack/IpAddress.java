package dev.ariadne.sim.stack;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An IPv4 or IPv6 address. IPv4 addresses are stored in their IPv4-mapped form. All hosts share the network 10.0.0.0/16, in which host
 * 258 has the address 10.0.1.2. The methods {@link #ofHost} and {@link #host} do not know whether a fault has given a host a new address.
 *
 * @param high the first eight bytes
 * @param low the last eight bytes
 */
@Internal
public record IpAddress(long high, long low) implements Comparable<IpAddress> {
    private static final long IPV4_PREFIX = 0xffffL << 32;
    private static final int NETWORK = 0x0a00_0000;

    /** The dual-stack wildcard {@code ::}, which covers IPv4 and IPv6 addresses. */
    public static final IpAddress ANY = new IpAddress(0, 0);

    public static final IpAddress ANY_IPV4 = ipv4(0);
    public static final IpAddress LOOPBACK_IPV4 = ipv4(0x7f00_0001);
    public static final IpAddress LOOPBACK_IPV6 = new IpAddress(0, 1);

    /** Returns the IPv4 address with the given 32 bits. */
    public static IpAddress ipv4(int bits) {
        return new IpAddress(0, IPV4_PREFIX | Integer.toUnsignedLong(bits));
    }

    /** Returns the address at which other hosts reach the given host. */
    public static IpAddress ofHost(int host) {
        return ipv4(NETWORK | host);
    }

    public static IpAddress of(InetAddress address) {
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return bytes.remaining() == 4 ? ipv4(bytes.getInt()) : new IpAddress(bytes.getLong(), bytes.getLong());
    }

    public InetAddress toInetAddress() {
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(16).putLong(high).putLong(low).array());
        } catch (UnknownHostException e) {
            throw new AssertionError("16 bytes are a valid address", e);
        }
    }

    /** Returns the host that has this address, or -1 if the address is not a unicast address of the hosts' network. */
    public int host() {
        return isIpv4() && ((int) low & 0xffff_0000) == NETWORK ? (int) low & 0xffff : -1;
    }

    public boolean isIpv4() {
        return high == 0 && (low & 0xffff_ffff_0000_0000L) == IPV4_PREFIX;
    }

    public boolean isWildcard() {
        return equals(ANY) || equals(ANY_IPV4);
    }

    public boolean isLoopback() {
        return isIpv4() ? (int) low >>> 24 == 127 : equals(LOOPBACK_IPV6);
    }

    public boolean isMulticast() {
        return isIpv4() ? (int) low >>> 28 == 0xe : high >>> 56 == 0xff;
    }

    /** Returns whether this is 255.255.255.255, or the broadcast address of the hosts' network or of the loopback network. */
    public boolean isBroadcast() {
        int bits = (int) low;
        return isIpv4() && (bits == -1 || bits == (NETWORK | 0xffff) || bits == 0x7fff_ffff);
    }

    /** Returns whether a socket bound to this address receives packets for the given destination. */
    boolean covers(IpAddress destination) {
        return equals(destination) || equals(ANY) || (equals(ANY_IPV4) && destination.isIpv4());
    }

    /** Ranks bound addresses that cover the same destination. The socket with the highest rank receives the packet. */
    int specificity() {
        return equals(ANY) ? 0 : equals(ANY_IPV4) ? 1 : 2;
    }

    @Override
    public int compareTo(IpAddress other) {
        return high != other.high ? Long.compareUnsigned(high, other.high) : Long.compareUnsigned(low, other.low);
    }

    @Override
    public String toString() {
        return toInetAddress().getHostAddress();
    }
}
