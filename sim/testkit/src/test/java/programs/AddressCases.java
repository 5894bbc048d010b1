package programs;

import static programs.Cases.tell;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/** Prints how bound addresses, socket options, blocking writes and Unix domain sockets behave. Uses only the loopback interface. */
@SuppressWarnings("AddressSelection") // a literal has one address
public final class AddressCases {
    private AddressCases() {}

    public static void main(String[] arguments) throws Exception {
        addresses();
        options();
        streams();
        unixDomain();
    }

    private static void addresses() throws IOException {
        InetAddress first = InetAddress.getByName("127.0.0.1");
        InetAddress second = InetAddress.getByName("127.0.0.2");
        InetAddress third = InetAddress.getByName("127.0.0.3");
        try (ServerSocket server = new ServerSocket(0, 5, second)) {
            int port = server.getLocalPort();
            tell("other address", () -> new Socket(third, port));
            tell("wildcard on a bound port", () -> new ServerSocket(port));
            try (Socket client = new Socket(second, port);
                    Socket accepted = server.accept()) {
                tell("default source", () -> client.getLocalAddress() + " " + accepted.getLocalAddress());
            }
            try (Socket client = new Socket(second, port, third, 0);
                    Socket accepted = server.accept()) {
                tell("bound source", () -> client.getLocalAddress() + " " + accepted.getInetAddress());
            }
        }
        try (DatagramSocket one = new DatagramSocket(0, second);
                DatagramSocket other = new DatagramSocket(one.getLocalPort(), third);
                DatagramSocket sender = new DatagramSocket(0, first)) {
            sender.send(new DatagramPacket(new byte[2], 2, second, one.getLocalPort()));
            sender.send(new DatagramPacket(new byte[3], 3, third, one.getLocalPort()));
            DatagramPacket packet = new DatagramPacket(new byte[9], 9);
            other.receive(packet);
            tell("datagram by address", () -> packet.getLength() + " from " + packet.getAddress());
        }
    }

    private static void options() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            for (int size : List.of(1, 20_000)) {
                channel.setOption(StandardSocketOptions.SO_SNDBUF, size);
                channel.setOption(StandardSocketOptions.SO_RCVBUF, size);
                tell("send buffer", () -> channel.getOption(StandardSocketOptions.SO_SNDBUF));
                tell("receive buffer", () -> channel.getOption(StandardSocketOptions.SO_RCVBUF));
            }
            tell("negative buffer", () -> channel.setOption(StandardSocketOptions.SO_SNDBUF, -1));
            tell("large TOS", () -> channel.setOption(StandardSocketOptions.IP_TOS, 256));
            channel.setOption(StandardSocketOptions.SO_LINGER, 100_000);
            tell("long linger", () -> channel.getOption(StandardSocketOptions.SO_LINGER));
            try {
                channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 0);
            } catch (IOException e) {
                tell("no keep-alive probes", e::getClass);
            }
        }
    }

    private static void streams() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                SocketChannel client = SocketChannel.open(server.getLocalSocketAddress());
                Socket accepted = server.accept();
                Selector selector = Selector.open()) {
            client.write(ByteBuffer.wrap(new byte[] {1}));
            client.socket().sendUrgentData(2);
            client.write(ByteBuffer.wrap(new byte[] {3}));
            tell(
                    "urgent byte skipped",
                    () -> Arrays.toString(accepted.getInputStream().readNBytes(2)));
            accepted.setOOBInline(true);
            client.socket().sendUrgentData(4);
            tell("urgent byte inline", () -> accepted.getInputStream().read());

            client.setOption(StandardSocketOptions.SO_SNDBUF, 4_096);
            Thread reader = Cases.later(() -> accepted.getInputStream().readNBytes(300_000));
            ByteBuffer[] buffers = {ByteBuffer.allocate(100_000), ByteBuffer.allocate(200_000)};
            tell("blocking gathering write", () -> client.write(buffers));
            reader.join();

            client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            Thread writer = Cases.later(() -> accepted.getOutputStream().write(5));
            int selected;
            do {
                selected = selector.selectNow();
            } while (selected == 0);
            tell("polling ends", () -> client.read(ByteBuffer.allocate(9)));
            writer.join();
        }
    }

    private static void unixDomain() throws IOException {
        Path directory = Files.createTempDirectory("unix");
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("s"));
        tell("no socket file", () -> SocketChannel.open(address));
        try (ServerSocketChannel server =
                        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
                SocketChannel client = SocketChannel.open(address)) {
            tell("local path", () -> address.equals(server.getLocalAddress()));
            tell("unnamed client", () -> UnixDomainSocketAddress.of("").equals(client.getLocalAddress()));
            try (SocketChannel accepted = server.accept()) {
                accepted.write(ByteBuffer.allocate(3));
            }
            tell("data", () -> client.read(ByteBuffer.allocate(9)));
            tell("end", () -> client.read(ByteBuffer.allocate(9)));
            tell("closed peer", () -> client.write(ByteBuffer.allocate(1)));
        }
        tell("stale socket file", () -> SocketChannel.open(address));
        try (ServerSocketChannel again = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            tell("bind to stale file", () -> again.bind(address));
        }
        Files.delete(address.getPath());
        Files.delete(directory);
    }
}
