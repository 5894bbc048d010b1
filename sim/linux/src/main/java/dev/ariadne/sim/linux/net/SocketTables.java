package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.linux.abi.User;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.socket.SocketStatus;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The tables of sockets in {@code /proc/net}, which {@code ss}, {@code netstat} and {@code lsof} read. Timers and kernel addresses are zero. */
public final class SocketTables {
    /** The names of the files. The tables of raw and packet sockets are empty, because only root can create such sockets. */
    public static final List<String> NAMES = List.of("packet", "raw", "raw6", "tcp", "tcp6", "udp", "udp6", "unix");

    private static final String COLUMNS = "st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode";
    private static final String DATAGRAM_COLUMNS = COLUMNS + " ref pointer drops";
    private static final String IPV4 = "  sl  local_address rem_address   ";
    private static final String IPV6 =
            "  sl  local_address                         remote_address                        ";

    // Linux pads the lines of these IPv4 tables, and some programs rely on their length.
    private static final int TCP_WIDTH = 149;
    private static final int UDP_WIDTH = 127;

    private static final int ACCEPTS_CONNECTIONS = 0x1_0000;
    private static final int SS_UNCONNECTED = 1;
    private static final int SS_CONNECTING = 2;
    private static final int SS_CONNECTED = 3;

    private final List<Description> files;
    private final ToLongFunction<Description> inodes;

    /** @param files the open files of all processes */
    public SocketTables(List<Description> files, ToLongFunction<Description> inodes) {
        this.files = files;
        this.inodes = inodes;
    }

    /** Returns the text of one of {@link #NAMES}. */
    public String text(String name) {
        return switch (name) {
            case "tcp" -> internet(LinuxSocket.AF_INET, LinuxSocket.SOCK_STREAM, IPV4 + COLUMNS, TCP_WIDTH);
            case "tcp6" -> internet(LinuxSocket.AF_INET6, LinuxSocket.SOCK_STREAM, IPV6 + COLUMNS, 0);
            case "udp" ->
                internet(LinuxSocket.AF_INET, LinuxSocket.SOCK_DGRAM, " " + IPV4 + DATAGRAM_COLUMNS, UDP_WIDTH);
            case "udp6" -> internet(LinuxSocket.AF_INET6, LinuxSocket.SOCK_DGRAM, IPV6 + DATAGRAM_COLUMNS, 0);
            case "raw" -> line(IPV4 + DATAGRAM_COLUMNS, 0);
            case "raw6" -> line(IPV6 + DATAGRAM_COLUMNS, 0);
            case "packet" -> line("sk               RefCnt Type Proto  Iface R Rmem   User   Inode", 0);
            case "unix" -> unix();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private String internet(int family, int type, String header, int width) {
        StringBuilder text = new StringBuilder(line(header, width));
        boolean isTcp = type == LinuxSocket.SOCK_STREAM;
        int slot = 0;
        for (Description file : files) {
            if (file instanceof NetworkSocket socket && socket.family == family && socket.type == type) {
                List<SocketStatus> entries = socket.status();
                for (int i = 0; i < entries.size(); i++) {
                    SocketStatus entry = entries.get(i);
                    String row = String.format(
                            Locale.ROOT,
                            "%s%4d: %s %s %02X %08X:%08X 00:00000000 00000000 %5d        0 %d 1 0000000000000000 %s",
                            isTcp ? "" : " ",
                            slot++,
                            hex(socket, entry.local()),
                            hex(socket, entry.remote()),
                            entry.state().number,
                            entry.unacknowledged(),
                            entry.unread(),
                            User.ID,
                            i == 0 ? inodes.applyAsLong(socket) : 0, // an unaccepted connection has no inode
                            isTcp ? "20 0 0 10 -1" : "0");
                    text.append(line(row, width));
                }
            }
        }
        return text.toString();
    }

    /** Returns an address as 32-bit words in the processor's byte order, followed by its port. */
    private static String hex(NetworkSocket socket, @Nullable InetSocketAddress address) {
        ByteBuffer struct = ByteBuffer.wrap(socket.encode(address == null ? socket.wildcard(0) : address))
                .order(ByteOrder.LITTLE_ENDIAN);
        String host = socket.family == LinuxSocket.AF_INET
                ? "%08X".formatted(struct.getInt(4))
                : "%08X%08X%08X%08X"
                        .formatted(struct.getInt(8), struct.getInt(12), struct.getInt(16), struct.getInt(20));
        return "%s:%04X".formatted(host, address == null ? 0 : address.getPort());
    }

    private String unix() {
        StringBuilder text = new StringBuilder("Num       RefCount Protocol Flags    Type St Inode Path\n");
        for (Description file : files) {
            if (file instanceof UnixSocket socket) {
                int state = socket.isConnected() ? SS_CONNECTED : SS_UNCONNECTED;
                text.append(unixRow(socket, state, inodes.applyAsLong(socket)));
                socket.unaccepted().forEach(waiting -> text.append(unixRow(waiting, SS_CONNECTING, 0)));
            }
        }
        return text.toString();
    }

    private static String unixRow(UnixSocket socket, int state, long inode) {
        return String.format(
                Locale.ROOT,
                "0000000000000000: 00000002 00000000 %08X %04X %02X %5d%s\n",
                socket.isListening ? ACCEPTS_CONNECTIONS : 0,
                socket.type,
                state,
                inode,
                socket.printedName().isEmpty() ? "" : " " + socket.printedName());
    }

    private static String line(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length())) + "\n";
    }
}
