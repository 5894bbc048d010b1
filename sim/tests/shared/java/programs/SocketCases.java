package programs;

import static programs.Cases.attempt;
import static programs.Cases.later;
import static programs.Cases.tell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.util.Collections;

/** Prints how blocking sockets handle errors and concurrent calls, with both ends in one process. */
@SuppressWarnings("AddressSelection") // to see how names are looked up
public final class SocketCases {
    private SocketCases() {}

    private record Pair(ServerSocket server, Socket one, Socket other) implements AutoCloseable {
        static Pair make() throws IOException {
            ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            Socket one = new Socket(server.getInetAddress(), server.getLocalPort());
            return new Pair(server, one, server.accept());
        }

        @Override
        public void close() throws IOException {
            one.close();
            other.close();
            server.close();
        }
    }

    public static void main(String[] arguments) throws Exception {
        names();
        connecting();
        timeouts();
        closing();
        endings();
        options();
        streams();
    }

    private static void names() {
        tell("localhost", () -> InetAddress.getByName("localhost"));
        tell("literal", () -> InetAddress.getByName("127.0.0.1").getHostName());
        tell("loopback", InetAddress::getLoopbackAddress);
        tell("unresolved", () -> new InetSocketAddress("no.such.host.invalid", 1).isUnresolved());
        tell("unknown", () -> new Socket("no.such.host.invalid", 1));
        tell(
                "interface",
                () -> NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                        .isLoopback());
        tell(
                "interfaces",
                () -> Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                        .map(NetworkInterface::getName)
                        .filter("lo"::equals)
                        .toList());
    }

    private static void connecting() throws IOException {
        ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        closed.close();
        tell("refused", () -> new Socket(InetAddress.getLoopbackAddress(), closed.getLocalPort()));
        tell("accept on a closed one", closed::accept);
        Socket fresh = new Socket();
        tell("not connected", fresh::getInputStream);
        tell(
                "addresses",
                () -> fresh.getLocalSocketAddress() + " " + fresh.getRemoteSocketAddress() + " " + fresh.getLocalPort()
                        + " " + fresh.getPort());
        fresh.close();
        attempt("closed", () -> fresh.connect(closed.getLocalSocketAddress()));
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            tell("in use", () -> new ServerSocket(server.getLocalPort(), 1, server.getInetAddress()));
            tell("not ours", () -> new ServerSocket(0, 1, InetAddress.getByName("192.0.2.1")));
        }
    }

    private static void timeouts() throws IOException {
        try (Pair pair = Pair.make()) {
            pair.one.setSoTimeout(50);
            tell("read timeout", () -> pair.one.getInputStream().read());
            pair.server.setSoTimeout(50);
            tell("accept timeout", pair.server::accept);
            pair.other.getOutputStream().write(7);
            tell("read after a timeout", () -> pair.one.getInputStream().read());
        }
    }

    private static void closing() throws Exception {
        try (Pair pair = Pair.make()) {
            Thread closer = later(pair.one::close);
            tell("closed while it reads", () -> pair.one.getInputStream().read());
            closer.join();
            tell("read of a closed one", () -> pair.one.getInputStream());
            tell("the other end", () -> pair.other.getInputStream().read());
            Thread other = later(pair.server::close);
            tell("closed while it accepts", pair.server::accept);
            other.join();
        }
        try (Pair pair = Pair.make()) {
            Thread closer = later(pair.one::close);
            tell("closed while it writes", () -> {
                while (true) {
                    pair.one.getOutputStream().write(new byte[100_000]);
                }
            });
            closer.join();
        }
    }

    private static void endings() throws Exception {
        try (Pair pair = Pair.make()) {
            pair.one.getOutputStream().write(new byte[] {1, 2, 3});
            pair.one.shutdownOutput();
            tell("until the end", () -> pair.other.getInputStream().readAllBytes().length);
            pair.other.getOutputStream().write(9);
            tell("the other way", () -> pair.one.getInputStream().read());
            attempt("write after the end", () -> pair.one.getOutputStream().write(1));
            attempt("shut down twice", pair.one::shutdownOutput);
            pair.one.shutdownInput();
            tell("read after shutdownInput", () -> pair.one.getInputStream().read());
        }
        try (Pair pair = Pair.make()) {
            pair.one.setSoLinger(true, 0);
            pair.one.close();
            tell("reset", () -> pair.other.getInputStream().read());
            tell("reset again", () -> pair.other.getInputStream().read());
            attempt("write after a reset", () -> pair.other.getOutputStream().write(1));
        }
        try (Pair pair = Pair.make()) {
            pair.one.close();
            OutputStream out = pair.other.getOutputStream();
            out.write(1);
            Thread.sleep(50);
            attempt("write to nobody", () -> out.write(1));
        }
    }

    private static void options() throws IOException {
        try (Pair pair = Pair.make()) {
            Socket one = pair.one;
            tell(
                    "usual",
                    () -> one.getTcpNoDelay() + " " + one.getKeepAlive() + " " + one.getSoLinger() + " "
                            + one.getSoTimeout() + " " + one.getReuseAddress() + " " + one.getOOBInline() + " "
                            + one.getTrafficClass());
            one.setTcpNoDelay(true);
            one.setKeepAlive(true);
            one.setSoLinger(true, 5);
            one.setSendBufferSize(20_000);
            tell(
                    "set",
                    () -> one.getTcpNoDelay() + " " + one.getKeepAlive() + " " + one.getSoLinger() + " "
                            + one.getSendBufferSize() + " " + one.getOption(StandardSocketOptions.TCP_NODELAY));
            tell("server", () -> pair.server.getReuseAddress() + " " + pair.server.getSoTimeout());
            attempt("bad linger", () -> one.setSoLinger(true, -1));
            tell(
                    "connected",
                    () -> one.isConnected() + " " + one.isBound() + " " + one.isClosed() + " "
                            + one.getRemoteSocketAddress().equals(pair.other.getLocalSocketAddress()) + " "
                            + one.getLocalSocketAddress().equals(pair.other.getRemoteSocketAddress()));
        }
    }

    private static void streams() throws Exception {
        try (Pair pair = Pair.make()) {
            byte[] sent = new byte[1_000_000];
            for (int i = 0; i < sent.length; i++) {
                sent[i] = (byte) (i * 31 + (i >> 8));
            }
            Thread writer = new Thread(() -> {
                try {
                    pair.one.getOutputStream().write(sent);
                    pair.one.close();
                } catch (IOException e) {
                    System.out.println("writer: " + e);
                }
            });
            writer.start();
            InputStream in = pair.other.getInputStream();
            tell("first", in::read);
            byte[] rest = in.readAllBytes();
            int wrong = 0;
            for (int i = 0; i < rest.length; i++) {
                wrong += rest[i] == sent[i + 1] ? 0 : 1;
            }
            System.out.println("rest: " + rest.length + ", wrong: " + wrong);
            writer.join();
        } catch (SocketException e) {
            System.out.println("streams: " + e);
        }
    }
}
