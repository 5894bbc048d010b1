package dev.ariadne.scenarios.etcd;

import static com.google.common.base.Verify.verify;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.stack.HostPort;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.StackSettings;
import dev.ariadne.sim.stack.TcpConnection;
import dev.ariadne.sim.world.Timer;
import dev.ariadne.sim.world.World;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An event-driven client of etcd's JSON gateway. It stays with one server until an operation fails, and then moves to the next server. It
 * never repeats a request, because etcd would apply a repeated write again.
 */
final class EtcdClient implements StoreClient {
    static final long TIMEOUT_MILLIS = 1_000;

    private final World world;
    private final SimProcess process;
    private final List<Integer> servers;
    private final boolean serializableReads;

    /** The index of the current server in {@link #servers}. */
    private int server;

    private @Nullable TcpConnection connection;
    private @Nullable Exchange exchange;

    /** The operation in flight. */
    private static final class Exchange {
        final GatewayCall call;
        final boolean isRead;
        final Consumer<Outcome> then;
        final Timer timeout;
        final byte[] request;
        final StringBuilder response = new StringBuilder();
        int bytesSent;

        Exchange(GatewayCall call, boolean isRead, Consumer<Outcome> then, Timer timeout) {
            this.call = call;
            this.isRead = isRead;
            this.then = then;
            this.timeout = timeout;
            request = call.request();
        }
    }

    /**
     * Adds the process of a client. Faults never target it.
     *
     * @param number is unique in the run, and selects the first server
     */
    EtcdClient(Sim sim, int number, List<Integer> servers, boolean serializableReads) {
        this.servers = servers;
        this.serializableReads = serializableReads;
        world = sim.world();
        server = number % servers.size();
        int id = KvCluster.CLIENTS_FROM + number;
        world.trace().name(id, "client " + number);
        process = sim.start(id, host -> new NetworkStack(host, StackSettings.USUAL));
        sim.supervisor().spare(id);
    }

    @Override
    public boolean isIdle() {
        return exchange == null;
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        verify(isIdle(), "client %s is busy", process.id());
        exchange = new Exchange(
                GatewayCall.of(operation, serializableReads),
                operation instanceof KvOperation.Read,
                then,
                world.scheduleTimer(world.now() + TIMEOUT_MILLIS * 1_000_000, () -> fail("timed out")));
        if (connection != null && connection.isReadable()) { // the server has closed the idle connection
            disconnect();
        }
        advance();
    }

    /** Sends and receives as much as possible without blocking. */
    private void advance() {
        Exchange current = exchange;
        if (current == null) {
            return;
        }
        try {
            TcpConnection open = connect();
            if (open.finishConnect()) {
                transfer(open, current);
            }
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private TcpConnection connect() throws IOException {
        if (connection == null) {
            NetworkStack stack = (NetworkStack) Objects.requireNonNull(process.booted());
            connection = stack.connect(new HostPort(servers.get(server), EtcdServers.CLIENT_PORT));
            connection.onChange(this::advance);
        }
        return connection;
    }

    private void transfer(TcpConnection open, Exchange current) throws IOException {
        if (current.bytesSent < current.request.length) {
            current.bytesSent +=
                    open.write(current.request, current.bytesSent, current.request.length - current.bytesSent);
        }
        while (open.isReadable()) {
            byte[] bytes = new byte[Math.max(1, open.available())];
            int count = open.read(bytes, 0, bytes.length);
            if (count < 0) {
                throw new EOFException("the server closed the connection");
            }
            current.response.append(new String(bytes, 0, count, ISO_8859_1));
            HttpResponse response = HttpResponse.parse(current.response.toString());
            if (response != null) {
                received(current, response);
                return;
            }
        }
    }

    private void received(Exchange current, HttpResponse response) {
        if (response.status() == 200) {
            finish(current, new Outcome.Done(current.call.result(response.body())));
        } else {
            fail("status " + response.status() + " " + response.body().strip());
        }
    }

    /** Ends the operation without a result. A write that was sent is indeterminate, even if the server reported an error. */
    private void fail(String reason) {
        Exchange current = Objects.requireNonNull(exchange);
        world.trace().tell(world.now(), "error", process.id(), servers.get(server), reason);
        disconnect();
        server = (server + 1) % servers.size();
        finish(current, current.isRead || current.bytesSent == 0 ? new Outcome.Refused(null) : new Outcome.Unknown());
    }

    private void finish(Exchange current, Outcome outcome) {
        current.timeout.cancel();
        exchange = null;
        current.then.accept(outcome);
    }

    private void disconnect() {
        if (connection != null) {
            connection.onChange(() -> {});
            connection.abort();
            connection = null;
        }
    }
}
