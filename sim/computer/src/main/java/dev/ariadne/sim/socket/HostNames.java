package dev.ariadne.sim.socket;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.world.Addresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The names and addresses of all hosts of a run. Host 258 has the address 10.0.1.2, whether it has a name or not, until a fault moves it.
 */
public final class HostNames {
    /** The address at which every machine finds its name server. */
    public static final String NAME_SERVER = "127.0.0.53";

    private static final int NETWORK = 10;

    private final TreeMap<String, Integer> hosts = new TreeMap<>();
    private final TreeMap<Integer, String> names = new TreeMap<>();

    private final Addresses addresses;

    public HostNames() {
        this(new Addresses());
    }

    public HostNames(Addresses addresses) {
        this.addresses = addresses;
    }

    /** Gives a host a name. */
    public void add(int host, String name) {
        checkArgument(!name.isEmpty(), "a host needs a name");
        checkArgument(hosts.putIfAbsent(Ascii.toLowerCase(name), host) == null, "there is a host %s already", name);
        names.put(host, name);
    }

    /** Makes an additional name resolve to a host. A later call can move the name to another host. */
    public void alias(int host, String name) {
        checkArgument(!names.containsValue(name), "there is a host %s already", name);
        hosts.put(Ascii.toLowerCase(name), host);
    }

    /** Returns the name and address of every named host, ordered by host number. {@code localhost} is not included. */
    public Map<String, InetAddress> all() {
        Map<String, InetAddress> all = new LinkedHashMap<>();
        names.forEach((host, name) -> all.put(name, namedAddress(host)));
        return Collections.unmodifiableMap(all);
    }

    /** Returns the address of a host. The address carries the host's name, if it has one, so using it causes no lookup. */
    public InetAddress namedAddress(int host) {
        return currentAddress(names.get(host), host);
    }

    private InetAddress currentAddress(@Nullable String name, int host) {
        int suffix = addresses.suffixOf(host);
        return address(name, NETWORK, 0, suffix >> 8, suffix & 0xff);
    }

    /** Returns the host that has or once had an address, or -1. */
    int hostAt(IpAddress address) {
        return addresses.hostOf(address.host());
    }

    static InetAddress loopback(@Nullable String name) {
        return address(name, 127, 0, 0, 1);
    }

    static InetAddress any() {
        return address(null, 0, 0, 0, 0);
    }

    private static InetAddress address(@Nullable String name, int... bytes) {
        byte[] address = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            address[i] = (byte) bytes[i];
        }
        try {
            return InetAddress.getByAddress(name, address);
        } catch (UnknownHostException e) {
            throw new AssertionError(e); // the length is 4 or 16
        }
    }

    /** Returns the address for a name, or null if the name is unknown. The address carries the name. */
    @Nullable
    InetAddress find(String name) {
        if (Ascii.equalsIgnoreCase(name, "localhost")) {
            return loopback(name);
        }
        if (Ascii.equalsIgnoreCase(name, "ip6-localhost") || Ascii.equalsIgnoreCase(name, "ip6-loopback")) {
            return address(name, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1);
        }
        Integer host = hosts.get(Ascii.toLowerCase(name.endsWith(".") ? name.substring(0, name.length() - 1) : name));
        return host == null ? null : currentAddress(name, host);
    }

    /** Returns the name for an address, or null if it has none. */
    @Nullable
    String name(InetAddress address) {
        return address.isLoopbackAddress() ? "localhost" : names.get(hostAt(IpAddress.of(address)));
    }

    /** Returns the numbers of all named hosts. */
    List<Integer> numbers() {
        return List.copyOf(names.keySet());
    }
}
