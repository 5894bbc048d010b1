package dev.ariadne.scenarios.machines;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.stack.HostPort;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.StackSettings;
import dev.ariadne.sim.stack.TcpConnection;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Timer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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

    /**
     * The bytes of one or more requests, which need not be valid.
     *
     * @param text the bytes in ISO 8859-1
     * @param withheld the number of final bytes that wait for the first response
     * @param responses the number of expected responses, including interim ones
     */
    public record Requests(String text, int withheld, int responses) {
        /** Returns requests that are sent without waiting for a response. */
        public static Requests of(List<HttpMessage> messages) {
            return new Requests(
                    messages.stream()
                            .map(message -> new String(message.encode(), ISO_8859_1))
                            .collect(Collectors.joining()),
                    0,
                    messages.size());
        }
    }

    private final Sim sim;
    private final int port;
    private final boolean noDelay;
    private final SimProcess process;
    private final Map<Integer, ClientStream> connections = new TreeMap<>();

    /** Generates the secrets of TLS; null for plain HTTP. */
    private @Nullable Draws secrets;

    private @Nullable Exchange exchange;

    private final Map<Integer, Use> lastUses = new TreeMap<>();
    private long orphanNanos = Long.MAX_VALUE;

    /** The time of a request to a server, and the incarnation of the server's process at that time. */
    private record Use(long time, int incarnation) {}

    /** The request in flight. */
    private final class Exchange {
        final int machine;
        final ByteBuffer request;
        final int expected;
        final Consumer<List<HttpMessage>> then;
        final Failure failure;
        final Timer deadline;
        final HttpMessage.Parser parser;
        final List<HttpMessage> responses = new ArrayList<>();

        Exchange(int machine, Requests requests, Duration timeout, Consumer<List<HttpMessage>> then, Failure failure) {
            this.machine = machine;
            this.then = then;
            this.failure = failure;
            request =
                    ByteBuffer.wrap(requests.text.getBytes(ISO_8859_1), 0, requests.text.length() - requests.withheld);
            expected = requests.responses;
            parser = HttpMessage.Parser.ofResponses(/* omitsBodies= */ requests.text.startsWith("HEAD "));
            deadline = sim.world().scheduleTimer(sim.world().now() + timeout.toNanos(), () -> fail("timeout"));
        }

        /** Sends and receives as much as possible without blocking. */
        void transfer(ClientStream connection) throws IOException {
            connection.write(request);
            while (connection.tcp.isReadable()) {
                byte[] bytes = connection.read(request);
                for (HttpMessage message = parser.add(bytes, bytes.length);
                        message != null;
                        message = parser.add(bytes, 0)) {
                    responses.add(message);
                    boolean isLast = message.header("connection").equals("close");
                    if (isLast) {
                        disconnect(machine);
                    }
                    if (isLast || responses.size() == expected) {
                        finish();
                        then.accept(responses);
                        return;
                    }
                    connection.write(request.limit(request.capacity()));
                }
            }
        }

        void fail(String reason) {
            disconnect(machine);
            finish();
            failure.accept(reason, request.position() > 0);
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

    /** Makes all later connections use TLS. */
    public void useTls() {
        secrets = sim.draws("http.tls", process.id());
    }

    /** Discards a connection to an earlier incarnation of a server after an idle time, as TCP keep-alive would. A power loss closes no connection. */
    public void dropOrphansAfter(Duration idle) {
        orphanNanos = idle.toNanos();
    }

    private boolean isOrphaned(int machine) {
        Use now = new Use(sim.world().now(), sim.supervisor().process(machine).incarnations());
        Use last = lastUses.put(machine, now);
        return last != null && last.incarnation != now.incarnation && now.time - last.time >= orphanNanos;
    }

    public boolean isIdle() {
        return exchange == null;
    }

    /** Sends a request once. */
    public void send(int machine, HttpMessage request, Duration timeout, Consumer<HttpMessage> then, Failure failure) {
        send(machine, Requests.of(List.of(request)), timeout, responses -> then.accept(responses.get(0)), failure);
    }

    /** Sends requests once. The callback gets fewer responses than expected if a response announces the end of the connection. */
    public void send(
            int machine, Requests requests, Duration timeout, Consumer<List<HttpMessage>> then, Failure failure) {
        checkState(isIdle(), "the client has a request in flight");
        exchange = new Exchange(machine, requests, timeout, then, failure);
        ClientStream idle = connections.get(machine);
        boolean isClosed = idle != null && idle.tcp.isReadable();
        if (isOrphaned(machine) || isClosed) {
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
            ClientStream connection = connect(current.machine);
            if (connection.tcp.finishConnect()) {
                current.transfer(connection);
            }
        } catch (IOException e) {
            current.fail(String.valueOf(e.getMessage()));
        }
    }

    private ClientStream connect(int machine) throws IOException {
        ClientStream connection = connections.get(machine);
        if (connection == null) {
            NetworkStack stack = (NetworkStack) Objects.requireNonNull(process.booted());
            TcpConnection tcp = stack.connect(new HostPort(machine, port));
            tcp.noDelay(noDelay);
            tcp.onChange(this::advance);
            connection = new ClientStream(tcp, secrets == null ? null : new TlsClient(secrets));
            connections.put(machine, connection);
        }
        return connection;
    }

    /** Resets the connection to a server, if there is one. */
    public void disconnect(int machine) {
        ClientStream connection = connections.remove(machine);
        if (connection != null) {
            connection.tcp.onChange(() -> {});
            connection.tcp.abort();
        }
    }
}
