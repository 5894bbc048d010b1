package dev.ariadne.sim.postgres.fallback;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.linux.host.Watchdog;
import dev.ariadne.sim.linux.net.ClientConnection.Addresses;
import dev.ariadne.sim.lockstep.RealServer;
import dev.ariadne.sim.lockstep.RelayedConnection.KeepAlive;
import dev.ariadne.sim.lockstep.UnixChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One backend process, which runs only during {@link #takeTurn}. {@code gate.c} implements the backend's side of the turn protocol. */
final class Backend {
    static final int SIGINT = 2;
    static final int SIGTERM = 15;

    /** A backend never waits for its client to read, so this bounds the memory for one response. */
    private static final int OUTPUT_BYTES_MAX = 256 << 20;

    private static final int KEEPALIVE_PROBES_MAX = 127;

    /** The wait event of a backend that {@code gate.c} has interrupted in the middle of a request. */
    private static final String PREEMPTED = "Preempted";

    /** The user of a backend. */
    interface Owner {
        /** Receives the output of a turn. This method must not start another turn. */
        void output(byte[] data) throws IOException;

        /** Is called when a statement begins to wait, with PostgreSQL's name of the event. */
        default void waits(String event) {}

        /** Returns the addresses that the backend sees. The test's own sessions have none. */
        default @Nullable Addresses addresses() {
            return null;
        }

        /** Receives the TCP options of the connection at its start, and whenever the session changes them. */
        default void keepAlive(KeepAlive options) {}

        /** Is called when the backend has exited. */
        void exited();

        /** Describes the backend's current work, such as {@code the statement "select 1"}. */
        String task();
    }

    final int pid;
    private final String serverName;
    private final Cluster cluster;
    private final Owner owner;
    private final UnixChannel channel;
    private final ByteArrayOutputStream input = new ByteArrayOutputStream();

    private int signal;
    private boolean hasHungUp;
    private boolean isDue;
    private boolean hasExited;
    private long deadline = RealServer.NEVER;
    private String waitEvent = "";

    Backend(String serverName, Cluster cluster, int pid, Owner owner) throws IOException {
        this.serverName = serverName;
        this.cluster = cluster;
        this.pid = pid;
        this.owner = owner;
        if (!cluster.postmaster().isAlive()) {
            throw cluster.postmaster().failure("has exited");
        }
        channel = new UnixChannel(cluster.socket());
    }

    // These calls take effect in the next turn.

    void write(byte[] data) {
        input.writeBytes(data);
        isDue = true;
    }

    /** Ends the client's stream. As in production, a backend that waits for a lock does not notice this until it has the lock. */
    void hangUp() {
        hasHungUp = true;
        isDue = true;
    }

    void signal(int number) {
        signal = number;
        isDue = true;
    }

    /** Records that another backend has sent a signal to this backend. */
    void wake() {
        isDue = true;
    }

    boolean isDue() {
        return isDue;
    }

    boolean isPreempted() {
        return waitEvent.equals(PREEMPTED);
    }

    boolean hasExited() {
        return hasExited;
    }

    /** Returns the monotonic time at which the backend needs a turn. */
    long deadline() {
        return deadline;
    }

    /** Returns PostgreSQL's name for the event that the backend is waiting for, such as "ClientRead" or "transactionid". */
    String waitEvent() {
        return waitEvent;
    }

    /** Runs the new process until it first waits. */
    void start(long seed, ServerClock clock, IntConsumer onSignal) throws IOException {
        Addresses addresses = owner.addresses();
        ByteBuffer greeting = longs(Addresses.BYTES, pid, seed, clock.monotonicMicros(), clock.epochMicros());
        run(
                greeting.put(addresses == null ? new byte[Addresses.BYTES] : addresses.encode())
                        .flip(),
                onSignal);
    }

    /** Runs the process until it waits, is preempted or exits, and reports the process ID of each backend that it signals. */
    void takeTurn(ServerClock clock, boolean mayPreempt, IntConsumer onSignal) throws IOException {
        int length = input.size();
        ByteBuffer turn = longs(
                length,
                clock.monotonicMicros(),
                clock.epochMicros(),
                signal,
                hasHungUp ? 1 : 0,
                mayPreempt ? 1 : 0,
                length);
        turn.put(input.toByteArray()).flip();
        input.reset();
        signal = 0;
        isDue = false;
        run(turn, onSignal);
    }

    private void run(ByteBuffer turn, IntConsumer onSignal) throws IOException {
        Watchdog watchdog = new Watchdog(() -> serverName + " did not finish " + owner.task());
        channel.write(turn, watchdog);
        String earlierEvent = waitEvent;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        for (boolean isRunning = true; isRunning; ) {
            ByteBuffer header = ByteBuffer.wrap(read(8, watchdog)).order(ByteOrder.nativeOrder());
            int type = header.getInt();
            byte[] bytes = read(header.getInt(), watchdog);
            ByteBuffer payload = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
            switch (type) {
                case 'O' -> output.writeBytes(bytes);
                case 'S' -> onSignal.accept(payload.getInt());
                case 'K' -> owner.keepAlive(keepAlive(payload));
                case 'D' -> {
                    cluster.requireBuiltInDatabase(payload.getInt());
                    channel.write(ByteBuffer.allocate(1), watchdog);
                }
                case 'W' -> {
                    deadline = payload.getLong();
                    waitEvent = UTF_8.decode(payload).toString();
                    isRunning = false;
                }
                case 'X' -> {
                    close();
                    isRunning = false;
                }
                case 'R' -> throw rejection(UTF_8.decode(payload).toString());
                default -> throw cluster.postmaster().failure("was started without Ariadne's native library");
            }
            if (output.size() > OUTPUT_BYTES_MAX) {
                throw rejection("returns more than " + (OUTPUT_BYTES_MAX >> 20) + " MB at once");
            }
        }
        if (Unsupported.isWaitForOtherProcess(waitEvent)) {
            throw rejection("waits for the server's background processes (" + waitEvent + ")");
        }
        if (output.size() > 0) {
            owner.output(output.toByteArray());
        }
        if (hasExited) {
            owner.exited();
        } else if (!waitEvent.equals(earlierEvent) && !waitEvent.equals("ClientRead") && !isPreempted()) {
            owner.waits(waitEvent);
        }
    }

    /** On Linux, a user timeout replaces the number of probes: the connection ends at the first probe interval that ends after the timeout. */
    private static KeepAlive keepAlive(ByteBuffer options) {
        int idle = options.getInt();
        int interval = options.getInt();
        int probes = options.getInt();
        int userTimeoutMillis = options.getInt();
        if (userTimeoutMillis > 0) {
            probes = (int) Math.ceil((userTimeoutMillis / 1e3 - idle) / interval);
        }
        return new KeepAlive(idle, interval, Math.max(1, Math.min(KEEPALIVE_PROBES_MAX, probes)));
    }

    private byte[] read(int length, Watchdog watchdog) throws IOException {
        byte[] bytes = new byte[length];
        if (!channel.read(ByteBuffer.wrap(bytes), watchdog)) {
            throw cluster.postmaster().failure("crashed during " + owner.task());
        }
        return bytes;
    }

    private ServerException rejection(String reason) {
        return Unsupported.rejection(serverName, owner.task(), reason);
    }

    private static ByteBuffer longs(int spareBytes, long... values) {
        ByteBuffer buffer =
                ByteBuffer.allocate(Long.BYTES * values.length + spareBytes).order(ByteOrder.nativeOrder());
        for (long value : values) {
            buffer.putLong(value);
        }
        return buffer;
    }

    /** Forgets a process that has exited or was killed. */
    void close() throws IOException {
        hasExited = true;
        channel.close();
    }
}
