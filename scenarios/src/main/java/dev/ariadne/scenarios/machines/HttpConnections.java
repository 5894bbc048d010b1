package dev.ariadne.scenarios.machines;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.stack.HostPort;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.StackSettings;
import dev.ariadne.sim.stack.TcpConnection;
import dev.ariadne.sim.world.Timer;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that sends one request at a time, and keeps a connection to each server. It is driven by events and has no threads, so a
 * continuous load costs little CPU time. Faults never target its process.
 */
public final class HttpConnections {
    /** Receives the reason why a request got no response. */
    public interface Failure {
        /** @param wasSent whether the server may have received the request */
        void accept(String reason, boolean wasSent);
    }

    private final Sim sim;
    private final int port;
    private final boolean noDelay;
    private final SimProcess process;
    private final Map<Integer, TcpConnection> connections = new TreeMap<>();
    private @Nullable Exchange exchange;

    /** The request in flight. */
    private final class Exchange {
        final int machine;
        final byte[] request;
        final Consumer<HttpMessage> then;
        final Failure failure;
        final Timer deadline;
        final HttpMessage.Parser response = new HttpMessage.Parser();
        int bytesSent;

        Exchange(int machine, HttpMessage message, Duration timeout, Consumer<HttpMessage> then, Failure failure) {
            this.machine = machine;
            this.then = then;
            this.failure = failure;
            request = message.encode();
            deadline = sim.world().scheduleTimer(sim.world().now() + timeout.toNanos(), () -> fail("timeout"));
        }

        /** Sends and receives as much as possible without blocking. */
        void transfer(TcpConnection connection) throws IOException {
            if (bytesSent < request.length) {
                bytesSent += connection.write(request, bytesSent, request.length - bytesSent);
            }
            while (connection.isReadable()) {
                byte[] bytes = new byte[Math.max(1, connection.available())];
                int count = connection.read(bytes, 0, bytes.length);
                if (count < 0) {
                    throw new EOFException("the server closed the connection");
                }
                HttpMessage message = response.add(bytes, count);
                if (message != null) {
                    if (message.header("connection").equals("close")) {
                        disconnect(machine);
                    }
                    finish();
                    then.accept(message);
                    return;
                }
            }
        }

        void fail(String reason) {
            disconnect(machine);
            finish();
            failure.accept(reason, bytesSent > 0);
        }

        void finish() {
            deadline.cancel();
            exchange = null;
        }
    }

    /**
     * Adds the client's process.
     *
     * @param number is unique among the clients of the run
     * @param noDelay the value of TCP_NODELAY
     */
    public HttpConnections(Sim sim, int number, String name, int port, boolean noDelay) {
        this.port = port;
        this.noDelay = noDelay;
        this.sim = sim;
        int id = KvCluster.CLIENTS_FROM + number;
        sim.world().trace().name(id, name);
        process = sim.start(id, host -> new NetworkStack(host, StackSettings.USUAL));
        sim.supervisor().spare(id);
    }

    public boolean isIdle() {
        return exchange == null;
    }

    /** Sends a request once. */
    public void send(int machine, HttpMessage request, Duration timeout, Consumer<HttpMessage> then, Failure failure) {
        checkState(isIdle(), "the client has a request in flight");
        exchange = new Exchange(machine, request, timeout, then, failure);
        TcpConnection idle = connections.get(machine);
        if (idle != null && idle.isReadable()) { // the server has closed the connection
            disconnect(machine);
        }
        advance();
    }

    private void advance() {
        Exchange current = exchange;
        if (current == null) {
            return;
        }
        try {
            TcpConnection connection = connect(current.machine);
            if (connection.finishConnect()) {
                current.transfer(connection);
            }
        } catch (IOException e) {
            current.fail(String.valueOf(e.getMessage()));
        }
    }

    private TcpConnection connect(int machine) throws IOException {
        TcpConnection connection = connections.get(machine);
        if (connection == null) {
            NetworkStack stack = (NetworkStack) Objects.requireNonNull(process.booted());
            connection = stack.connect(new HostPort(machine, port));
            connection.noDelay(noDelay);
            connection.onChange(this::advance);
            connections.put(machine, connection);
        }
        return connection;
    }

    /** Resets the connection to a server, if there is one. */
    public void disconnect(int machine) {
        TcpConnection connection = connections.remove(machine);
        if (connection != null) {
            connection.onChange(() -> {});
            connection.abort();
        }
    }
}
