package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.file.Caller;
import dev.ariadne.sim.linux.file.Message;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A netlink socket through which programs list the machine's network interfaces and their addresses. A request for socket diagnostics fails as
 * on a kernel without those modules, so that {@code ss} silently reads the {@link SocketTables}.
 */
@SuppressWarnings("ByteBufferBackingArray") // each struct has an array of its own
public final class NetlinkSocket extends LinuxSocket {
    private static final int NETLINK_ROUTE = 0;
    private static final int NETLINK_SOCK_DIAG = 4;

    // A struct nlmsghdr.
    private static final int HEADER_BYTES = 16;
    private static final int HEADER_TYPE = 4;
    private static final int HEADER_SEQUENCE = 8;

    private static final int NLMSG_ERROR = 2;
    private static final int NLMSG_DONE = 3;
    private static final int RTM_NEWLINK = 16;
    private static final int RTM_GETLINK = 18;
    private static final int RTM_NEWADDR = 20;
    private static final int RTM_GETADDR = 22;
    private static final short NLM_F_MULTI = 2;
    private static final byte IFA_F_PERMANENT = (byte) 0x80;
    private static final byte RT_SCOPE_HOST = (byte) 254;

    // The attributes of a link and of an address.
    private static final int ADDRESS = 1;
    private static final int LOCAL_ADDRESS = 2;
    private static final int NAME = 3;
    private static final int MTU = 4;

    private static final int BODY_BYTES_MAX = 128;
    private static final int ADDRESS_BYTES = 12;

    private final NetworkInterfaces interfaces;
    private final int protocol;
    private final int port;
    private final Deque<byte[]> replies = new ArrayDeque<>();

    public NetlinkSocket(NetworkInterfaces interfaces, int type, int protocol, Caller creator) throws IOException {
        super(AF_NETLINK, type);
        Errno.EPROTONOSUPPORT.unless(protocol == NETLINK_ROUTE || protocol == NETLINK_SOCK_DIAG);
        this.protocol = protocol;
        this.interfaces = interfaces;
        port = creator.id();
    }

    @Override
    public int send(Caller caller, Message message) throws IOException {
        byte[] data = message.data();
        Errno.EINVAL.unless(data.length > HEADER_BYTES);
        ByteBuffer request = Memory.struct(data.length).put(data);
        int wanted = protocol == NETLINK_ROUTE ? request.getShort(HEADER_TYPE) : 0;
        int sequence = request.getInt(HEADER_SEQUENCE);
        int wantedFamily = data[HEADER_BYTES];
        for (NetworkInterfaces.Device device : interfaces.all) {
            if (wanted == RTM_GETLINK) {
                reply(RTM_NEWLINK, sequence, link(device));
            } else if (wanted == RTM_GETADDR && wantedFamily != AF_INET6) {
                reply(RTM_NEWADDR, sequence, address(device));
            }
        }
        if (wanted == RTM_GETADDR && wantedFamily != AF_INET) {
            reply(RTM_NEWADDR, sequence, ipv6Loopback());
        }
        if (wanted == RTM_GETLINK || wanted == RTM_GETADDR) {
            reply(NLMSG_DONE, sequence, Memory.struct(4).putInt(0));
        } else {
            reply(
                    NLMSG_ERROR,
                    sequence,
                    Memory.struct(4 + HEADER_BYTES)
                            .putInt(-(protocol == NETLINK_ROUTE ? Errno.EOPNOTSUPP : Errno.ENOENT).number)
                            .put(data, 0, HEADER_BYTES));
        }
        changes.signal(IN);
        return data.length;
    }

    /** Returns a {@code struct ifinfomsg} with its attributes. */
    private static ByteBuffer link(NetworkInterfaces.Device device) {
        int changedFlags = 0;
        ByteBuffer body =
                Memory.struct(BODY_BYTES_MAX).putShort((short) AF_UNSPEC).putShort((short) device.hardwareType());
        body.putInt(device.index()).putInt(device.flags()).putInt(changedFlags);
        addAttribute(body, ADDRESS, device.hardwareAddress());
        addAttribute(body, NAME, Names.encode(device.name() + "\0"));
        addAttribute(body, MTU, Memory.struct(4).putInt(NetworkInterfaces.MTU).array());
        return body;
    }

    /** Returns a {@code struct ifaddrmsg} with its attributes. */
    private static ByteBuffer address(NetworkInterfaces.Device device) {
        byte scope = 0;
        ByteBuffer body = Memory.struct(BODY_BYTES_MAX).put((byte) AF_INET).put((byte) device.prefixBits());
        body.put(IFA_F_PERMANENT).put(scope).putInt(device.index());
        addAttribute(body, ADDRESS, device.addressBytes());
        addAttribute(body, LOCAL_ADDRESS, device.addressBytes());
        addAttribute(body, NAME, Names.encode(device.name() + "\0"));
        return body;
    }

    /** Returns the {@code struct ifaddrmsg} of ::1, which is the only IPv6 address of a machine. */
    private static ByteBuffer ipv6Loopback() {
        byte[] address = new byte[16];
        address[address.length - 1] = 1;
        ByteBuffer body = Memory.struct(BODY_BYTES_MAX).put((byte) AF_INET6).put((byte) (8 * address.length));
        body.put(IFA_F_PERMANENT).put(RT_SCOPE_HOST).putInt(NetCalls.LOOPBACK_INDEX);
        addAttribute(body, ADDRESS, address);
        return body;
    }

    private static void addAttribute(ByteBuffer body, int kind, byte[] value) {
        body.putShort((short) (4 + value.length)).putShort((short) kind).put(value);
        body.position((body.position() + 3) & -4);
    }

    private void reply(int kind, int sequence, ByteBuffer body) {
        int length = HEADER_BYTES + body.position();
        ByteBuffer message =
                Memory.struct(length).putInt(length).putShort((short) kind).putShort(NLM_F_MULTI);
        replies.add(message.putInt(sequence).putInt(port).put(body.flip()).array());
    }

    @Override
    public @Nullable Message receive(int most, boolean peeks) {
        byte[] reply = peeks ? replies.peek() : replies.poll();
        return reply == null ? null : Message.of(reply, peerAddress());
    }

    /** The interfaces never change, so a socket that subscribes to changes receives nothing. */
    @Override
    public void bind(Caller caller, ByteBuffer address) {}

    @Override
    public boolean connect(Caller caller, ByteBuffer address) {
        return true;
    }

    @Override
    public byte[] localAddress() {
        return Memory.struct(ADDRESS_BYTES).putInt(AF_NETLINK).putInt(port).array();
    }

    @Override
    public byte[] peerAddress() {
        return Memory.struct(ADDRESS_BYTES).putInt(AF_NETLINK).array();
    }

    @Override
    public int events() {
        return replies.isEmpty() ? OUT : IN | OUT;
    }
}
