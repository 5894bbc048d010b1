package dev.ariadne.sim.linux.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;

/** The machine's two network interfaces, and the {@code ioctl} requests that describe them. */
public final class NetworkInterfaces {
    /** The size of a {@code struct ifreq}, which holds a name and one value. */
    public static final int REQUEST_BYTES = 40;

    public static final int SIOCGIFCONF = 0x8912;
    static final int MTU = 1500;
    static final String LOOPBACK = "lo";
    private static final String ETHERNET = "eth0";
    static final List<String> NAMES = List.of(LOOPBACK, ETHERNET);

    private static final int NAME_BYTES = 16;
    private static final int SIOCGIFNAME = 0x8910;
    private static final int SIOCGIFFLAGS = 0x8913;
    private static final int SIOCGIFADDR = 0x8915;
    private static final int SIOCGIFBRDADDR = 0x8919;
    private static final int SIOCGIFNETMASK = 0x891b;
    private static final int SIOCGIFMTU = 0x8921;
    private static final int SIOCGIFHWADDR = 0x8927;
    private static final int SIOCGIFINDEX = 0x8933;
    private static final int SIOCGIFTXQLEN = 0x8942;
    private static final int SIOCETHTOOL = 0x8946;

    private static final int ARPHRD_ETHER = 1;
    private static final int ARPHRD_LOOPBACK = 772;

    /** IFF_UP, IFF_RUNNING and IFF_LOWER_UP. */
    private static final int RUNNING = 0x1_0041;

    private static final int IFF_BROADCAST = 2;
    private static final int IFF_LOOPBACK = 8;
    private static final int IFF_MULTICAST = 0x1000;

    /** An interface with its IPv4 address, whose most significant byte comes first. */
    record Device(int index, String name, int hardwareType, int flags, int address, int prefixBits) {
        byte[] addressBytes() {
            return ByteBuffer.allocate(4).putInt(address).array();
        }

        byte[] hardwareAddress() {
            return hardwareType == ARPHRD_LOOPBACK
                    ? new byte[6]
                    : ByteBuffer.allocate(6).put((byte) 2).putInt(2, address).array();
        }
    }

    public final List<Device> all;

    public NetworkInterfaces(InetAddress own) {
        int ethernetFlags = RUNNING | IFF_BROADCAST | IFF_MULTICAST;
        all = List.of(
                new Device(NetCalls.LOOPBACK_INDEX, LOOPBACK, ARPHRD_LOOPBACK, RUNNING | IFF_LOOPBACK, 0x7f00_0001, 8),
                new Device(
                        NetCalls.ETHERNET_INDEX,
                        ETHERNET,
                        ARPHRD_ETHER,
                        ethernetFlags,
                        ByteBuffer.wrap(own.getAddress()).getInt(),
                        16));
    }

    /** Returns a {@code struct ifreq} with the address of each interface. */
    public ByteBuffer addresses() {
        ByteBuffer array = Memory.struct(REQUEST_BYTES * all.size());
        all.forEach(
                device -> array.put(withAddress(named(device), device.address).rewind()));
        return array;
    }

    /** Returns the {@code struct ifreq} that responds to a request about one interface. */
    public ByteBuffer query(int command, ByteBuffer request) throws IOException {
        byte[] name = new byte[NAME_BYTES];
        int index = request.get(name).getInt();
        Device device = all.stream()
                .filter(each -> command == SIOCGIFNAME
                        ? each.index == index
                        : new String(name, UTF_8).startsWith(each.name + "\0"))
                .findFirst()
                .orElseThrow(Errno.ENODEV::failure);
        ByteBuffer response = named(device);
        int hostBits = -1 >>> device.prefixBits;
        return switch (command) {
            case SIOCGIFNAME, SIOCGIFINDEX -> response.putInt(device.index);
            case SIOCGIFFLAGS -> response.putShort((short) device.flags);
            case SIOCGIFADDR -> withAddress(response, device.address);
            case SIOCGIFBRDADDR ->
                withAddress(response, (device.flags & IFF_BROADCAST) == 0 ? 0 : device.address | hostBits);
            case SIOCGIFNETMASK -> withAddress(response, ~hostBits);
            case SIOCGIFMTU -> response.putInt(MTU);
            case SIOCGIFTXQLEN -> response.putInt(1000);
            case SIOCGIFHWADDR -> response.putShort((short) device.hardwareType).put(device.hardwareAddress());
            case SIOCETHTOOL -> throw Errno.EOPNOTSUPP.failure(); // as for a driver without these requests
            default -> throw new Unsupported("ioctl with the request 0x" + Integer.toHexString(command));
        };
    }

    private static ByteBuffer named(Device device) {
        return Memory.struct(REQUEST_BYTES).put(device.name.getBytes(UTF_8)).position(NAME_BYTES);
    }

    private static ByteBuffer withAddress(ByteBuffer response, int address) {
        return response.putInt(LinuxSocket.AF_INET).putInt(Integer.reverseBytes(address));
    }
}
