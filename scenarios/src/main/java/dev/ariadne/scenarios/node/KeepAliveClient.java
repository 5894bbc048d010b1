package dev.ariadne.scenarios.node;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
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
 * An HTTP client that sends one request at a time, and keeps a connection to each node. It is driven by events and has no threads, so a
 * continuous load costs little CPU time. Faults never target its process.
 */
public final class KeepAliveClient {
    private final Sim sim;
    private final SimProcess process;
    private final Map<Integer, TcpConnection> connections = new TreeMap<>();
    private @Nullable Exchange exchange;

    /** The request in flight. */
    private final class Exchange {
        final int machine;
        final byte[] request;
        final Consumer<Response> then;
        final Timer deadline;
        final HttpMessage.Parser response = new HttpMessage.Parser();
        int bytesSent;

        Exchange(int machine, HttpCall call, Duration timeout, Consumer<Response> then) {
            this.machine = machine;
            this.then = then;
            String head = call.method() + " " + call.target() + " HTTP/1.1\r\nHost: " + NodeServers.host(machine);
            request = new HttpMessage(head + "\r\n" + call.headers(), call.body()).encode();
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
                    throw new EOFException("the node closed the connection");
                }
                HttpMessage message = response.add(bytes, count);
                if (message != null) {
                    int status = Integer.parseInt(message.startLine().get(1));
                    if (message.head().contains("connection: close")) {
                        disconnect(machine);
                    }
                    finish(new Response(status, message.number("revision"), message.header("etag"), message.body()));
                    return;
                }
            }
        }

        void fail(String reason) {
            disconnect(machine);
            finish(new Response(bytesSent == 0 ? Response.NOT_SENT : Response.NONE, 0, Bytes.utf8(reason)));
        }

        void finish(Response result) {
            deadline.cancel();
            exchange = null;
            then.accept(result);
        }
    }

    /** @param number is unique among the clients of the run */
    public KeepAliveClient(Sim sim, int number, String name) {
        this.sim = sim;
        int id = KvCluster.CLIENTS_FROM + number;
        sim.world().trace().name(id, name);
        process = sim.start(id, host -> new NetworkStack(host, StackSettings.USUAL));
        sim.supervisor().spare(id);
    }

    public boolean isIdle() {
        return exchange == null;
    }

    /** Sends an operation once, and reports its outcome. A response that the API does not allow fails the run. */
    public void execute(int machine, KvOperation operation, Duration timeout, Consumer<Outcome> then) {
        execute(machine, operation, HttpCall.of(operation), timeout, then);
    }

    /** Sends an operation as the given request, which may have further parameters. */
    public void execute(int machine, KvOperation operation, HttpCall call, Duration timeout, Consumer<Outcome> then) {
        send(machine, call, timeout, response -> {
            Outcome outcome = HttpCall.outcome(operation, response);
            sim.always("Reply", outcome != null, () -> call.method() + " " + call.target() + " got " + response);
            // A read has no effect, and recording it as indeterminate would only slow the checker down.
            boolean isFailedRead = operation instanceof KvOperation.Read && !(outcome instanceof Outcome.Done);
            then.accept(outcome == null || isFailedRead ? new Outcome.Refused(null) : outcome);
        });
    }

    /** Sends a request once. */
    public void send(int machine, HttpCall call, Duration timeout, Consumer<Response> then) {
        checkState(isIdle(), "the client has a request in flight");
        exchange = new Exchange(machine, call, timeout, then);
        TcpConnection idle = connections.get(machine);
        if (idle != null && idle.isReadable()) { // the node has closed the connection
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
            connection = stack.connect(new HostPort(machine, NodeServers.CLIENT_PORT));
            connection.noDelay(true);
            connection.onChange(this::advance);
            connections.put(machine, connection);
        }
        return connection;
    }

    private void disconnect(int machine) {
        TcpConnection connection = connections.remove(machine);
        if (connection != null) {
            connection.onChange(() -> {});
            connection.abort();
        }
    }
}
