package services;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/** Small programs for the tests of servers and clients. */
@SuppressWarnings("AddressSelection") // a machine has one address
public final class TestServers {
    static final int PORT = 7000;

    private TestServers() {}

    /** Sends one byte to an {@link Echo} server, and waits for the response. */
    static void ping(String host) throws IOException {
        ping(host, 1, 500);
    }

    static void ping(String host, int value, int timeoutMillis) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, PORT), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(value);
            if (socket.getInputStream().read() != value) {
                throw new IOException("no response");
            }
        }
    }

    /** Listens after three seconds, and stores and echoes one byte per connection. The byte 0 makes it exit, 2 is forwarded to echo1, and 9 gets no response. */
    public static final class Echo {
        public static void main(String[] arguments) throws Exception {
            System.out.println("starting with " + String.join(" ", arguments));
            Path data = Path.of("data");
            if (Files.exists(Path.of("poison"))) {
                throw new IllegalStateException("the storage is corrupt");
            }
            if (Files.exists(data)) {
                Files.readAllBytes(data);
            }
            Thread.sleep(3_000);
            InetAddress address = Boolean.getBoolean("loopback") ? InetAddress.getLoopbackAddress() : null;
            ServerSocket server = new ServerSocket(PORT, 50, address);
            System.out.println("listening on " + PORT);
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client, data)).start();
            }
        }

        private static void serve(Socket client, Path data) {
            try (client) {
                int value = client.getInputStream().read();
                if (value == 0) {
                    System.exit(3);
                } else if (value == 9) {
                    client.getInputStream().read();
                } else if (value == 2) {
                    ping("echo1");
                }
                byte[] record = new byte[1024];
                ThreadLocalRandom.current().nextBytes(record);
                Files.write(
                        data, record, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
                Files.readAllBytes(data);
                client.getOutputStream().write(value);
            } catch (IOException e) {
                System.err.println("request failed: " + e);
            }
        }
    }

    /** Listens at once, but reports that it is healthy only after five seconds. */
    public static final class Web {
        public static void main(String[] arguments) throws IOException {
            long healthyAt = System.currentTimeMillis() + 5_000;
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/health", exchange -> {
                exchange.sendResponseHeaders(System.currentTimeMillis() < healthyAt ? 503 : 204, -1);
                exchange.close();
            });
            server.start();
        }
    }

    /** Appends a line to a file without syncing it, and exits with the given status. */
    public static final class Format {
        public static void main(String[] arguments) throws IOException {
            Path file = Files.createDirectories(Path.of("/store")).resolve("id");
            Files.writeString(file, "formatted\n", UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            System.out.println("format ends with " + arguments[0]);
            System.exit(Integer.parseInt(arguments[0]));
        }
    }

    /** Keeps its only row in a buffer. */
    public static final class Unflushed {
        private Unflushed() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (Writer rows = Files.newBufferedWriter(Path.of("rows.db"))) {
                rows.write("row-1");
                Thread.sleep(60_000);
            }
        }
    }
}
