package chain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import dev.ariadne.host.runtime.HostRuntime;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The master and the members of a chain, in four real JVMs on loopback. */
final class RealChain {
    private static final int OBSERVER = 99;

    private final Path root;
    private final String addresses = freeAddresses();
    private final Map<Integer, Process> servers = new TreeMap<>();
    private final Map<Integer, Path> directories = new TreeMap<>();
    private final HostRuntime<Booted> observer;
    private volatile Config config = Config.NONE;

    RealChain(Path root) throws IOException {
        this.root = root;
        observer = HostRuntime.start(OBSERVER, emptyDirectory(), addresses, host -> {
            pingRepeatedly(host);
            return (from, bytes) ->
                    config = Config.of(Msg.of(bytes).epoch(), Msg.of(bytes).text());
        });
    }

    private static void pingRepeatedly(Host host) {
        new Msg(Msg.Kind.PING, 0, 0, "").send(host, Master.ID);
        host.after(100_000_000, () -> pingRepeatedly(host));
    }

    /** Returns the configuration that the master has reported last. */
    Config config() {
        return config;
    }

    HostRuntime<Client> startClientInEmptyDirectory(int id) throws IOException {
        return HostRuntime.start(id, emptyDirectory(), addresses, Client::new);
    }

    void startInEmptyDirectory(int id) throws IOException {
        directories.put(id, emptyDirectory());
        start(id);
    }

    private Path emptyDirectory() throws IOException {
        return Files.createTempDirectory(root, "process");
    }

    void start(int id) throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                Server.class.getName(),
                "" + id,
                directories.get(id).toString(),
                addresses);
        servers.put(
                id, new ProcessBuilder(command).redirectError(Redirect.INHERIT).start());
    }

    /** Kills a server as {@code kill -9} does. */
    void kill(int id) throws InterruptedException {
        servers.remove(id).destroyForcibly().waitFor();
    }

    /** Waits for a condition, and fails if a server stops by itself. */
    void await(BooleanSupplier condition) throws InterruptedException {
        do {
            Thread.sleep(20);
            servers.forEach((id, server) -> assertTrue(server.isAlive(), "process " + id + " has stopped"));
        } while (!condition.getAsBoolean());
    }

    void stop() throws InterruptedException {
        for (int id : List.copyOf(servers.keySet())) {
            kill(id);
        }
        observer.close();
    }

    /** Chooses ports below those of outgoing connections, which could otherwise take the port of a server that is down. */
    private static String freeAddresses() {
        StringJoiner all = new StringJoiner(",");
        InetAddress loopback = InetAddress.getLoopbackAddress();
        for (int id = 1, port = new Random().nextInt(20_000, 30_000); id <= 4; port++) {
            try (ServerSocket free = new ServerSocket(port, 1, loopback)) {
                all.add(id++ + "=127.0.0.1:" + free.getLocalPort());
            } catch (IOException taken) {
                // The next port may be free.
            }
        }
        return all.toString();
    }
}
