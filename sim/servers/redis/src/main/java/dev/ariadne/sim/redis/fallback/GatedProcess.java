package dev.ariadne.sim.redis.fallback;

import dev.ariadne.sim.linux.host.Watchdog;
import dev.ariadne.sim.linux.net.ClientConnection.Addresses;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.PreloadedLibraries;
import dev.ariadne.sim.lockstep.RelayedConnection.KeepAlive;
import dev.ariadne.sim.lockstep.ServerFolder;
import dev.ariadne.sim.lockstep.ServerProcess;
import dev.ariadne.sim.lockstep.UnixChannel;
import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.RespBuffer;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One process of the real server, with {@code redis-gate.c} preloaded, and the real connections to it. The process runs only inside the methods
 * of this class. Each method returns when the server is idle and all of its output has been read.
 */
public final class GatedProcess implements Closeable {
    /** The server's clock starts above zero, because zero means "never" in some of the server's fields. */
    private static final long MONOTONIC_ORIGIN_MICROS = 1_000_000_000;

    /** Output shorter than this cannot have filled a socket's buffer, so the server has nothing more to write. */
    private static final int FULL_BUFFER_BYTES_MIN = 512;

    /** {@code redis-gate.c} creates this Unix socket in place of the server's TCP port. */
    private static final String SOCKET = "redis.sock";

    /** The simulated time in which the server loads 1,024 commands. */
    private static final long LOADING_STEP_MICROS = 1_000;

    /** A shorter log holds less than one step of loading, so clients cannot observe that the server loads it. */
    private static final long SLOW_LOG_BYTES_MIN = 32 << 10;

    private final Bridge<?> bridge;
    private final Path folder;
    private final ServerProcess process;
    private final UnixChannel gate;
    private final Selector selector;
    private final List<Connection> connections = new ArrayList<>();
    private final ByteBuffer message = ByteBuffer.allocate(3 * Long.BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer report =
            ByteBuffer.allocate(Long.BYTES + 4 * Integer.BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer input = ByteBuffer.allocate(1 << 16);
    private long deadline;
    private long loadingStepMicros;

    /** A real connection to the server. */
    static final class Connection {
        /** The server's output that has not been handled yet. */
        final RespBuffer output = new RespBuffer();

        private final SocketChannel channel;
        private boolean isReadable;

        private Connection(SocketChannel channel) {
            this.channel = channel;
        }

        boolean isOpen() {
            return channel.isOpen();
        }
    }

    /**
     * Starts the server, and waits until it accepts connections. If that fails, closing the folder ends the process.
     *
     * @param logBytes the length of the log that the server will load
     */
    GatedProcess(Bridge<?> bridge, ServerFolder folder, Path program, Path configuration, long seed, long logBytes)
            throws IOException {
        this.bridge = bridge;
        this.folder = folder.path();
        loadingStepMicros = logBytes < SLOW_LOG_BYTES_MIN ? 0 : LOADING_STEP_MICROS;
        Path gateSocket = this.folder.resolve("gate");
        Map<String, String> environment = Map.of(
                "LD_PRELOAD",
                library().toString(),
                "ARIADNE_START",
                String.format(
                        Locale.ROOT,
                        "%016x %d %d %d",
                        seed,
                        monotonicMicros(),
                        bridge.epochMicros(),
                        loadingStepMicros));
        process = folder.start(name(), environment, List.of(program.toString(), configuration.toString()));
        process.awaitStart(() -> Files.exists(gateSocket));
        gate = new UnixChannel(gateSocket);
        selector = Selector.open();
        awaitIdle(() -> "its start");
    }

    public static Path library() throws IOException {
        return PreloadedLibraries.library(GatedProcess.class, "redis-gate.c");
    }

    private String name() {
        return "Redis on " + bridge.machine().name();
    }

    private long monotonicMicros() {
        return MONOTONIC_ORIGIN_MICROS + bridge.monotonicMicros();
    }

    /** Returns the {@link Bridge#monotonicMicros} of the server's next timer. */
    long deadline() {
        return deadline - MONOTONIC_ORIGIN_MICROS;
    }

    /** Returns whether the server replies to most commands with the error LOADING. */
    boolean isLoading() {
        return report.getInt(20) != 0;
    }

    /** Loads the rest of the data in no simulated time. */
    void finishLoading() throws IOException {
        if (isLoading()) {
            loadingStepMicros = 0;
            run(() -> "loading its data");
        }
    }

    Connection connect(Addresses addresses) throws IOException {
        Connection connection = new Connection(SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve(SOCKET))));
        connections.add(connection);
        connection.channel.write(ByteBuffer.wrap(addresses.encode()));
        connection.channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, connection);
        run(() -> "a new connection");
        return connection;
    }

    /** Returns the keepalive options that the server has set on the newest connection, within the limits of Linux. */
    Optional<KeepAlive> keepAlive() {
        int idle = Math.min(Short.MAX_VALUE, report.getInt(8));
        int interval = Math.min(Short.MAX_VALUE, report.getInt(12));
        return idle == 0 ? Optional.empty() : Optional.of(new KeepAlive(idle, interval, report.getInt(16)));
    }

    void disconnect(Connection connection) throws IOException {
        connection.channel.close();
        selector.selectNow(ready -> {}); // a registered channel is only closed by the next selection
        run(() -> "the end of a connection");
    }

    void execute(Connection connection, Command command) throws IOException {
        Supplier<String> task = () -> "the command " + command;
        ByteBuffer bytes = ByteBuffer.wrap(command.bytes());
        while (bytes.hasRemaining() && connection.isOpen()) {
            int count;
            try {
                count = connection.channel.write(
                        bytes.slice(bytes.position(), Math.min(bytes.remaining(), input.capacity())));
            } catch (IOException closedByServer) {
                connection.channel.close();
                return;
            }
            if (count == 0) {
                throw process.failure("does not read " + task.get());
            }
            bytes.position(bytes.position() + count);
            run(task);
        }
    }

    /** Lets the server do all work that is possible at the current time. */
    void run(Supplier<String> task) throws IOException {
        do {
            message.clear()
                    .putLong(monotonicMicros())
                    .putLong(bridge.epochMicros())
                    .putLong(loadingStepMicros);
            gate.write(message.flip(), watchdog(task));
            awaitIdle(task);
        } while (readOutput() >= FULL_BUFFER_BYTES_MIN);
    }

    private void awaitIdle(Supplier<String> task) throws IOException {
        if (!gate.read(report.clear(), watchdog(task))) {
            throw process.failure("exited during " + task.get());
        }
        deadline = report.getLong(0);
    }

    private Watchdog watchdog(Supplier<String> task) {
        return new Watchdog(() -> name() + " did not finish " + task.get());
    }

    private long readOutput() throws IOException {
        long total = 0;
        // One selection can return fewer channels than are ready.
        while (selector.selectNow(key -> ((Connection) key.attachment()).isReadable = true) > 0) {
            for (Connection connection : connections) {
                if (connection.isReadable) {
                    connection.isReadable = false;
                    total += read(connection);
                }
            }
        }
        connections.removeIf(connection -> !connection.isOpen());
        return total;
    }

    private int read(Connection connection) throws IOException {
        int count;
        try {
            count = connection.channel.read(input.clear());
        } catch (IOException resetByServer) {
            count = -1;
        }
        if (count < 0) {
            connection.channel.close();
            return 0;
        }
        connection.output.append(input.array(), count);
        return count;
    }

    /** Kills the process. */
    @Override
    public void close() throws IOException {
        try (gate;
                selector) {
            for (Connection connection : connections) {
                connection.channel.close();
            }
            process.close();
        }
    }
}
