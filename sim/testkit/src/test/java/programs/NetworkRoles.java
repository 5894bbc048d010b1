package programs;

import static programs.Cases.tell;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Hashtable;
import java.util.Map;
import javax.naming.NamingException;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** The programs of tests with several simulated machines. The first argument selects the program. */
@SuppressWarnings("AddressSelection") // each name has one address
public final class NetworkRoles {
    private static final int PORT = 7000;
    private static final String GROUP = "239.1.2.3";

    private NetworkRoles() {}

    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "receive" -> receive(arguments.length > 1);
            case "send" -> send(arguments[1]);
            case "answer-and-reset" -> answerAndReset(arguments[1]);
            case "request" -> request();
            case "ping" ->
                tell("reachable", () -> InetAddress.getByName("server").isReachable(2_000));
            case "resolve" -> resolve();
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static void receive(boolean joins) throws IOException {
        try (MulticastSocket socket = new MulticastSocket(PORT)) {
            if (joins) {
                socket.joinGroup(new InetSocketAddress(GROUP, 0), null);
            }
            DatagramPacket packet = new DatagramPacket(new byte[1], 1);
            socket.receive(packet);
            System.out.println("from " + packet.getAddress().getHostName());
        }
    }

    private static void send(String address) throws IOException, InterruptedException {
        Thread.sleep(100);
        try (MulticastSocket socket = new MulticastSocket()) {
            socket.setBroadcast(true);
            socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getByName(address), PORT));
        }
    }

    private static void answerAndReset(String address) throws IOException {
        try (ServerSocket server = new ServerSocket(PORT, 5, InetAddress.getByName(address))) {
            while (true) {
                try (Socket accepted = server.accept()) {
                    accepted.setSoLinger(true, 0);
                    accepted.getOutputStream().write(accepted.getInputStream().read());
                }
            }
        }
    }

    /** Sends a second packet, which may reach the server after the close and cause a second reset. */
    private static void request() throws InterruptedException {
        Thread.sleep(100);
        tell("responses", () -> {
            int responses = 0;
            for (int i = 0; i < 200; i++) {
                try (Socket socket = new Socket("server", PORT)) {
                    socket.setTcpNoDelay(true);
                    socket.getOutputStream().write(1);
                    socket.getOutputStream().write(2);
                    responses += socket.getInputStream().read();
                }
            }
            return responses;
        });
    }

    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI is the JDK's only DNS client
    private static void resolve() throws NamingException {
        DirContext dns = new InitialDirContext(new Hashtable<>(Map.of(
                "java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory",
                "java.naming.provider.url", "dns://127.0.0.53")));
        tell("address", () -> dns.getAttributes("server", new String[] {"A"}).get("A"));
        tell("IPv6", () -> dns.getAttributes("server", new String[] {"AAAA"}).size());
        tell(
                "name",
                () -> dns.getAttributes("1.0.0.10.in-addr.arpa", new String[] {"PTR"})
                        .get("PTR"));
        try {
            dns.getAttributes("missing", new String[] {"A"});
        } catch (NamingException e) {
            tell("unknown", () -> e.getClass().getSimpleName());
        }
    }
}
